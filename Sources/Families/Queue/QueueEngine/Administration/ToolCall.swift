import EngineAPI

/// One line for a tool, ready to be done.
struct ToolCall {
  let session: QueueSession
  /// Behind the command's name.
  let words: [String]
  let arguments: ToolArguments
  let hostName: String

  var broker: Broker { session.engine.broker }

  func host() throws(EngineError) -> VirtualHost {
    if let host = broker.hosts[hostName] { return host }
    throw ControlTool.refused(
      "Virtual host '\(hostName)' does not exist",
      hint: NearestName.hint(hostName, among: broker.hosts.sortedNames))
  }

  func user(_ name: String) throws(EngineError) -> User {
    if let user = broker.users[name] { return user }
    throw ControlTool.refused("User \"\(name)\" does not exist")
  }

  /// The columns that were asked for, or those that are shown otherwise.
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
