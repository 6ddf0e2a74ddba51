# what: Document.init() of the dsl may be called at every start of a program; the second time it asks /_cluster/state/metadata/INDEX whether the index is open.
# source: OpenSearch 3.5, with the same client
# needs: python:opensearchpy
import os

from opensearchpy import Document, OpenSearch, Text, analyzer


class Post(Document):
    title = Text(analyzer=analyzer("plain", tokenizer="standard", filter=["lowercase"]))

    class Index:
        name = "posts-twice"


client = OpenSearch(os.environ["ELASTICSEARCH_URL"])
Post.init(using=client)
Post.init(using=client)
