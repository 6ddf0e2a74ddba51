import EngineAPI

/// A line for one of RabbitMQ's own tools, split into words and options.
///
/// An option that is not known is refused here, before the command does anything.
struct ToolArguments {
  private(set) var words: [String] = []
  /// The options by long name, in command-line order.
  private var options: [(name: String, value: String)] = []
  /// The contents of the file that `\copy` attaches to the command.
  var attachment: [UInt8] = []

  /// - Parameter known: the options of all of the tool's commands; see ``requireOptions``.
  init(_ parts: ArraySlice<[UInt8]>, of tool: String, known: [ToolOption]) throws(EngineError) {
    var rest = parts.map { String(decoding: $0, as: UTF8.self) }[...]
    while let text = rest.popFirst() {
      if text == "--" {
        words += rest
        return
      }
      guard text.hasPrefix("-"), text.count > 1, Int(text) == nil else {
        words.append(text)
        continue
      }
      let name = String(text.prefix { $0 != "=" })
      guard let option = known.first(where: { $0.name == name || $0.shortName == name }) else {
        throw Self.unsupported(name, by: tool, among: known)
      }
      let attached = name == text ? nil : String(text.dropFirst(name.count + 1))
      guard let value = attached ?? (option.isFlag ? "true" : rest.popFirst()) else {
        throw .usage("\(name) needs a value")
      }
      try option.check(value)
      if let earlier = self.option(option.name), earlier != value {
        throw .usage("\(option.name) is given twice, with different values")
      }
      options.append((option.name, value))
    }
  }

  private static func unsupported(_ name: String, by command: String, among known: [ToolOption])
    -> EngineError
  {
    .usage(
      "\(command) does not support the option \(name)",
      hint: NearestName.hint(name, among: known.map(\.name)) ?? "Nothing was done.")
  }

  /// Refuses options that belong to other commands of the tool.
  func requireOptions(among allowed: [ToolOption], for command: String) throws(EngineError) {
    for (name, _) in options where !allowed.contains(where: { $0.name == name }) {
      throw Self.unsupported(name, by: command, among: allowed)
    }
  }

  func option(_ name: String) -> String? { options.first { $0.name == name }?.value }

  func isSet(_ name: String) -> Bool { option(name) == "true" }
}
