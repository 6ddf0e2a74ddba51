import EngineAPI

/// Values as Erlang writes them: what RabbitMQ's messages and `rabbitmqctl` show.
enum ErlangText {
  /// `[{"x-max-length",10}]`, as lists show arguments.
  static func list(_ fields: FieldTable) -> String {
    "[" + fields.map { "{\"\($0.name)\",\(listed($0.value))}" }.joined(separator: ", ") + "]"
  }

  private static func listed(_ value: FieldValue) -> String {
    switch value {
    case .longString(let bytes): "\"\(String(decoding: bytes, as: UTF8.self))\""
    case .table(let fields): list(fields)
    case .array(let elements): "[" + elements.map(listed).joined(separator: ", ") + "]"
    default: term(value)
    }
  }

  /// `<<"some">>`, as errors show what was sent.
  static func term(_ value: FieldValue) -> String {
    switch value {
    case .void: "undefined"
    case .boolean, .integer, .timestamp, .float, .double: value.json.serialized()
    case .decimal(let digits, let scale): "{\(scale),\(digits)}"
    case .longString(let bytes), .bytes(let bytes): binary(String(decoding: bytes, as: UTF8.self))
    case .array(let elements): "[" + elements.map(typed).joined(separator: ",") + "]"
    case .table(let fields):
      "["
        + fields.map { "{\(binary($0.name)),\($0.value.typeName),\(term($0.value))}" }
        .joined(separator: ",") + "]"
    }
  }

  static func binary(_ text: String) -> String { text.isEmpty ? "<<>>" : "<<\"\(text)\">>" }

  private static func typed(_ value: FieldValue) -> String { "{\(value.typeName),\(term(value))}" }
}
