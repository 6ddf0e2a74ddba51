import EngineAPI

/// A parsed tool invocation, ready to run.
struct ToolCall {
  let session: QueueSession
  /// The arguments after the subcommand name.
  let words: [String]
  let arguments: ToolArguments
  let hostName: String

  var broker: Broker { session.engine.broker }

  func host() throws(EngineError) -> VirtualHost {
    if let host = broker.metadata.hosts[hostName] { return host }
    throw ControlTool.refused(
      "Virtual host '\(hostName)' does not exist",
      hint: NearestName.hint(hostName, among: broker.metadata.hosts.sortedNames))
  }

  func user(_ name: String) throws(EngineError) -> User {
    if let user = broker.metadata.users[name] { return user }
    throw ControlTool.refused("User \"\(name)\" does not exist")
  }

  /// The requested columns, or the default columns if none were requested.
  func columns(_ known: [String], _ shown: [String]) throws(EngineError) -> [String] {
    for word in words where !known.contains(word) {
      throw .usage(
        "there is no column '\(word)'",
        hint: NearestName.hint(word, among: known) ?? "columns are \(known.joined(separator: ", "))"
      )
    }
    return words.isEmpty ? shown : words
  }
}
