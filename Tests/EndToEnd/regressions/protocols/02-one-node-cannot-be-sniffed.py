# what: a single search node gives its HTTP address in _nodes/http, as a cluster's nodes do
# source: OpenSearch; without it, Elastic's Go transport replaces its working address with "http://:"
import json
import os
import urllib.request

url = os.environ["ELASTICSEARCH_URL"]
(node,) = json.load(urllib.request.urlopen(url + "/_nodes/http"))["nodes"].values()
assert node.get("http", {}).get("publish_address") == url.removeprefix("http://"), node
