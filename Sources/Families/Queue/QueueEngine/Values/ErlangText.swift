import Core

/// Values as Erlang writes them: what RabbitMQ's messages and `rabbitmqctl` show.
enum ErlangText {
  /// `[{"x-max-length",10}]`, as lists show arguments.
  static func list(_ fields: FieldTable) -> String {
    "[" + fields.map { "{\"\($0.name)\",\(listed($0.value))}" }.joined(separator: ", ") + "]"
  }

  private static func listed(_ value: Value) -> String {
    switch value {
    case .text(let text): "\"\(text)\""
    case .document(let fields): list(fields)
    case .array(let elements): "[" + elements.map(listed).joined(separator: ", ") + "]"
    default: term(value)
    }
  }

  /// `<<"some">>`, as errors show what was sent.
  static func term(_ value: Value) -> String {
    switch value {
    case .null, .special: "undefined"
    case .boolean(let flag): "\(flag)"
    case .int32(let number): "\(number)"
    case .int64(let number): "\(number)"
    case .date(let number): "\(number)"
    case .double(let number): "\(number)"
    case .decimal(let digits): digits
    case .text(let text): binary(text)
    case .bytes(let bytes, _), .objectID(let bytes): binary(String(decoding: bytes, as: UTF8.self))
    case .array(let elements): "[" + elements.map(typed).joined(separator: ",") + "]"
    case .document(let fields):
      "["
        + fields.map { "{\(binary($0.name)),\($0.value.typeName),\(term($0.value))}" }
        .joined(separator: ",") + "]"
    case .encoded(let encoded): term(encoded.document.decoded)
    }
  }

  static func binary(_ text: String) -> String { text.isEmpty ? "<<>>" : "<<\"\(text)\">>" }

  private static func typed(_ value: Value) -> String { "{\(value.typeName),\(term(value))}" }
}
