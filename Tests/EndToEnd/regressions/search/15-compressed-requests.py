# what: A request that is packed by gzip is read like any other; clients send it with http_compress=True.
# source: OpenSearch 3.5, with the same client
# needs: python:opensearchpy
import os

from opensearchpy import OpenSearch, helpers

client = OpenSearch(os.environ["ELASTICSEARCH_URL"], http_compress=True)
helpers.bulk(client, [{"_index": "packed", "n": n} for n in range(50)], refresh=True)
assert client.count(index="packed")["count"] == 50
