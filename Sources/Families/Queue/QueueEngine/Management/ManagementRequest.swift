import EngineAPI

/// A request to RabbitMQ's management HTTP API, with the credentials of its client.
package struct ManagementRequest: Request {
  /// The first of the ``storedWords``. It is not meant to be typed.
  static let command = "management.request"

  let method: String
  /// The path and query, still percent-encoded.
  let target: String
  let user: String
  let password: String
  let body: [UInt8]

  package init(method: String, target: String, user: String, password: String, body: [UInt8]) {
    (self.method, self.target, self.body) = (method, target, body)
    (self.user, self.password) = (user, password)
  }

  /// Parses ``storedWords``.
  init(words: [[UInt8]]) throws(EngineError) {
    guard words.count == 6 else {
      throw .usage("\(Self.command) needs METHOD TARGET user=… password=… BODY")
    }
    let texts = words[1...4].map { String(decoding: $0, as: UTF8.self) }
    self.init(
      method: texts[0], target: texts[1], user: texts[2].dropping(bytesOf: "user="),
      password: texts[3].dropping(bytesOf: "password="), body: words[5])
  }

  package var storedWords: [[UInt8]] {
    [Self.command, method, target, "user=" + user, "password=" + password].map { Array($0.utf8) }
      + [body]
  }

  package var summary: RequestSummary {
    let path = path
    return RequestSummary(
      operation: "\(method) /" + path.prefix(2).joined(separator: "/"),
      targets: Array(path.dropFirst(2)))
  }

  /// The decoded segments of the path. A trailing slash adds none.
  var path: [String] {
    var segments = target.prefix { $0 != "?" }.dropFirst()
      .split(separator: "/", omittingEmptySubsequences: false)
    if segments.last == "" { segments.removeLast() }
    return segments.map { URLText.decoded($0, isForm: false) }
  }

  var query: [String: String] {
    var values: [String: String] = [:]
    for pair in target.drop(while: { $0 != "?" }).dropFirst().split(separator: "&") {
      let name = URLText.decoded(pair.prefix { $0 != "=" }, isForm: true)
      values[name] = URLText.decoded(pair.drop { $0 != "=" }.dropFirst(), isForm: true)
    }
    return values
  }
}

extension String {
  fileprivate func dropping(bytesOf prefix: String) -> String {
    utf8.starts(with: prefix.utf8)
      ? String(decoding: utf8.dropFirst(prefix.utf8.count), as: UTF8.self) : self
  }
}

/// Percent-encoding of names, which may contain any bytes.
enum URLText {
  /// - Parameter isForm: whether `+` decodes to a space.
  static func decoded(_ text: Substring, isForm: Bool) -> String {
    ShortString.text(of: PercentEncoding.decoded(ArraySlice(text.utf8), isForm: isForm))
  }

  /// - Parameter isForm: whether a space becomes `+` and `~` is encoded.
  static func encoded(_ text: String, isForm: Bool) -> String {
    ShortString.bytes(of: text).map { byte in
      if isForm, byte == 0x20 { return "+" }
      return byte < 0x80 && ASCII.isWord(byte) || (isForm ? "-." : "-.~").utf8.contains(byte)
        ? String(Unicode.Scalar(byte)) : "%" + Hexadecimal.text(of: byte).uppercased()
    }.joined()
  }
}
