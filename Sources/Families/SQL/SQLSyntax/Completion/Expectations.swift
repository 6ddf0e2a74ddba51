/// The keywords and kinds of names that the parser expected at one position, for completion and
/// hints.
///
/// They are collected by parsing the text a second time, up to the token that starts at ``offset``.
struct Expectations {
  /// The start offset of the token of interest.
  var offset: Int32
  /// The expected keywords, in the order in which the parser tried them.
  var keywords: [Keyword] = []
  var kinds: [CompletionKind] = []

  mutating func add(_ keyword: Keyword) {
    if !keywords.contains(keyword) { keywords.append(keyword) }
  }

  mutating func add(_ kind: CompletionKind) {
    if !kinds.contains(kind) { kinds.append(kind) }
  }
}

extension Parser {
  /// Records that a keyword is valid at the current token.
  mutating func expect(note keyword: Keyword) {
    guard token.start == expectations?.offset else { return }
    expectations?.add(keyword)
  }

  /// Records that any of these keywords is valid at the current token.
  mutating func expect(noteAny keywords: [Keyword]) {
    guard expectations != nil, token.start == expectations?.offset else { return }
    for keyword in keywords { expectations?.add(keyword) }
  }

  /// Records that a kind of name is valid at the current token.
  @inline(__always)
  mutating func note(_ kind: CompletionKind) {
    if expectations != nil, token.start == expectations?.offset { expectations?.add(kind) }
  }
}
