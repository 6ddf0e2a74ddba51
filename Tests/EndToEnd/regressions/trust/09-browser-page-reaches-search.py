# what: A request as a page of another site may send it unasked (text/plain, or no body) changes nothing.
# source: ARCHITECTURE.md, "Programs from outside" (a page in a browser: "bodies that are no JSON are refused"); Fetch standard: the type's essence decides what needs no preflight
# timing: sensitive
import http.client
import json
import os
import urllib.parse

address = urllib.parse.urlsplit(os.environ["ELASTICSEARCH_URL"])


def ask(method, path, body=None, headers=None):
    headers = headers or {"Content-Type": "application/json"}
    connection = http.client.HTTPConnection(address.hostname, address.port, timeout=20)
    connection.request(method, path, body, headers)
    answer = connection.getresponse()
    return answer.status, answer.read().decode()


ask("PUT", "/books/_doc/1?refresh", '{"title": "mine"}')
page = {"Origin": "http://page.example"}
ask(
    "POST",
    "/books/_doc?refresh",
    '{"title": "theirs"}',
    page | {"Content-Type": "text/plain; note=json"},
)
assert json.loads(ask("GET", "/books/_count")[1])["count"] == 1, "a page has written"
ask("POST", "/books/_delete_by_query?q=*&refresh=true", None, page)
assert json.loads(ask("GET", "/books/_count")[1])["count"] == 1, "a page has deleted"
