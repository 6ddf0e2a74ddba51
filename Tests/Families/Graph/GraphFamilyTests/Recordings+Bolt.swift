import ServerKit

extension Recordings {
  /// Recorded from the Neo4j Python driver 6.4.1 with a fetch size of 2. It creates a node, reads
  /// three rows, runs a managed transaction, sends a query with a typo, and disconnects.
  static let neo4j = [
    """
    YGCwFwAAAf8ACAgFAAIEBAAAAAM=
    """,
    """
    AQaxAaKKdXNlcl9hZ2VudNAwbmVvNGotcHl0aG9uLzYuNC4xIFB5dGhvbi8zLjExLjctZmluYWwtMCAobGludXgpimJv
    bHRfYWdlbnSkh3Byb2R1Y3TQEm5lbzRqLXB5dGhvbi82LjQuMYhwbGF0Zm9ybdAeTGludXggNi4xOC40NC1mYy12MzI5
    NjsgeDg2XzY0iGxhbmd1YWdl0BVQeXRob24vMy4xMS43LWZpbmFsLTDQEGxhbmd1YWdlX2RldGFpbHPQQUNQeXRob247
    IDMuMTEuNy1maW5hbC0wIChtYWluLCBNYXkgIDkgMjAyNiAwNzozNToyNSkgW0dDQyAxMi4yLjBdAAAAM7Fqo4ZzY2hl
    bWWFYmFzaWOJcHJpbmNpcGFshW5lbzRqi2NyZWRlbnRpYWxzhnNlY3JldAAA
    """,
    """
    AEWzENA2Q1JFQVRFIChhOlBlcnNvbiB7bmFtZTogJG5hbWV9KS1bOktOT1dTXS0+KGIpIFJFVFVSTiBhoYRuYW1lg0Fu
    bqAAAAAGsT+hgW4CAAA=
    """,
    """
    ADezENAeVU5XSU5EIFsxLCAyLCAzXSBBUyBuIFJFVFVSTiBuoKGJYm9va21hcmtzkYdsb3VwZToxAAAABrE/oYFuAgAA
    """,
    """
    AAaxP6GBbgIAAA==
    """,
    """
    ABaxEaGJYm9va21hcmtzkYdsb3VwZToxAAA=
    """,
    """
    ABazENAQQ1JFQVRFICg6UGVyc29uKaCgAAAABrE/oYFuAgAA
    """,
    """
    AAKwEgAA
    """,
    """
    ACCzEIhSRVRSVU4gMaChiWJvb2ttYXJrc5GHbG91cGU6MgAAAAaxP6GBbgIAAA==
    """,
    """
    AAKwDwAA
    """,
    """
    AAKwAgAA
    """,
  ]
}
