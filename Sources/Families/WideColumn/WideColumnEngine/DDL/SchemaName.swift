import EngineAPI

/// The rules for the name of a keyspace, table or materialized view.
enum SchemaName {
  static let lengthMax = 48

  static func check(
    _ name: String, _ what: String, at span: SourceSpan
  ) throws(EngineError) {
    let isWord = name.utf8.allSatisfy { byte in
      byte == UInt8(ascii: "_") || byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
        || byte | 0x20 >= UInt8(ascii: "a") && byte | 0x20 <= UInt8(ascii: "z")
    }
    guard isWord, !name.isEmpty, name.utf8.count <= lengthMax else {
      let message =
        "\(what.prefix(1).uppercased() + what.dropFirst()) name must not be empty, more than"
        + " \(lengthMax) characters long, or contain non-alphanumeric-underscore characters"
        + " (got \"\(name)\")"
      throw what == "keyspace"
        ? .invalidRequest(message, at: span) : .configuration(message, at: span)
    }
  }
}
