import EngineAPI

/// Formats values as Erlang terms, as in RabbitMQ's error messages and `rabbitmqctl` output.
enum ErlangText {
  /// Formats arguments for a listing, as in `[{"x-max-length",10}]`.
  static func list(_ fields: FieldTable) -> String {
    "[" + fields.map { "{\"\($0.name)\",\(listElement($0.value))}" }.joined(separator: ", ") + "]"
  }

  private static func listElement(_ value: FieldValue) -> String {
    switch value {
    case .longString(let bytes): "\"\(String(decoding: bytes, as: UTF8.self))\""
    case .table(let fields): list(fields)
    case .array(let elements): "[" + elements.map(listElement).joined(separator: ", ") + "]"
    default: term(value)
    }
  }

  /// Formats a client's value for an error message, as in `<<"some">>`.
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
