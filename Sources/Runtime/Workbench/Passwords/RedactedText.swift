import EngineAPI

/// A client's text on one line, cut off where a secret may begin.
///
/// The end of a secret cannot be found in a mistyped or truncated statement, so nothing after its
/// start is shown. It hides more than ``PasswordText``, because the user did not type this text.
struct RedactedText {
  private static let markers = [
    "passw", "pwd", "passphrase", "secret", "apikey", "api_key", "access_key", "credential",
    "authorization", "requirepass", "masterauth", "setuser", "jaas", "crypt(", "identified by",
  ].map { Array($0.utf8) }
  private static let accountWords = ["role", "user", "group", "current"]

  let line: String
  let hasSecret: Bool

  /// - Parameter isCut: the family has already removed a secret from the end.
  init(_ text: [UInt8], isCut: Bool = false) {
    let end = Self.secretStart(in: text.map(ASCII.lowercased))
    hasSecret = isCut || end != nil
    line =
      Excerpt.line(of: text[..<(end ?? text.count)], lengthMax: MonitorSupport.textSizeBytesMax)
      + (hasSecret ? " [hidden]" : text.count >= MonitorSupport.textSizeBytesMax ? "…" : "")
  }

  init(_ text: String) { self.init(Array(text.utf8)) }

  private static func secretStart(in text: [UInt8]) -> Int? {
    let quote = min(find("'", in: text) ?? text.count, find("$$", in: text) ?? text.count)
    // A query may select a column that is named `password`.
    let from = text.starts(with: "select ".utf8) ? find("from ", in: text) : nil
    let start = from.flatMap { $0 < quote && !text[..<$0].contains(0x24) ? $0 : nil } ?? 0
    var ends = markers.compactMap { find($0, in: text, from: start) }.map { index in
      min(quote, text[index...].firstIndex { !ASCII.isWord($0) } ?? text.count)
    }
    let words = text.prefix(40).split(whereSeparator: ASCII.isSpace).map {
      String(decoding: $0, as: UTF8.self)
    }
    if words.count > 2, ["create", "alter"].contains(words[0]), accountWords.contains(words[1]),
      quote < text.count
    {
      ends.append(quote)
    }
    var offset = 0
    while let scheme = find(Array("://".utf8), in: text, from: offset) {
      offset = scheme + 3
      let rest = text[offset...]
      let mayHaveLogin = rest.contains(0x40) || text.count >= MonitorSupport.textSizeBytesMax
      if mayHaveLogin, rest.prefix(while: { $0 != 0x2F }).contains(0x3A) { ends.append(offset) }
    }
    if let word = text.withUnsafeBytes(SecretWords.firstRange), ends.isEmpty {
      let line = String(decoding: text, as: UTF8.self)
      if PasswordText.isLogin(line) || start == 0 && PasswordText.isIn(line) {
        return word.upperBound
      }
    }
    return ends.min()
  }

  private static func find(_ word: String, in text: [UInt8]) -> Int? {
    find(Array(word.utf8), in: text, from: 0)
  }

  private static func find(_ word: [UInt8], in text: [UInt8], from start: Int) -> Int? {
    var start = start
    while let index = text.withUnsafeBytes({
      ByteSearch.firstIndex(of: word[0], in: $0, from: start)
    }), index + word.count <= text.count {
      var count = 1
      while count < word.count, text[index + count] == word[count] { count += 1 }
      if count == word.count { return index }
      start = index + 1
    }
    return nil
  }
}
