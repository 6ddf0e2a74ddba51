import EngineAPI

/// MONITOR, which streams the executed commands to the monitoring clients.
extension KeyValueEngine {
  /// Sends an executed command to all monitoring clients.
  func feedMonitors(_ command: Command, _ words: Words, of session: KeyValueSession, at now: Int64)
  {
    guard !command.flags.contains(.admin) else { return }
    let origin = session.isScripted ? "lua" : ClientCommand.address(of: session)
    let time = "\(now / 1000)." + String(String(1_000_000 + now % 1000 * 1000).dropFirst())
    let text = words.map { QuotedBytes.text(of: $0.copied) }.joined(separator: " ")
    for monitor in sessions where monitor.isMonitoring {
      events.append(
        .reply(.status("\(time) [\(session.databaseIndex) \(origin)] \(text)")), to: monitor.name)
    }
  }
}
