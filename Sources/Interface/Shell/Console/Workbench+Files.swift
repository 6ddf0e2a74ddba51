import EngineAPI
import EngineHost
import ImportExport
import Workbench

extension Workbench {
  /// Runs a statement, attaching the files that it reads.
  /// - Parameter willSend: receives the statement with its files, if it reads any.
  func execute(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, _ files: any FileStore,
    parameters: Parameters = .none, willSend: ([UInt8]) -> Void = { _ in }
  ) throws(EngineError) -> Outcome {
    guard let names = hostedSession.session.importExport?.filesRead(by: statement), !names.isEmpty
    else { return try execute(statement, parameters: parameters, in: hostedSession) }
    let text = statement.withUnsafeBufferPointer { Array($0) }
    let (attached, notices) = try read(names, for: hostedSession, files)
    // The files are copied into the statement, and out of it again.
    try budget.checkLimits(taking: attached.reduce(0) { $0 + 3 * $1.content.count })
    let whole = AttachedFiles.joined(text, attached)
    willSend(whole)
    let outcome = try execute(whole.span, parameters: parameters, in: hostedSession)
    switch outcome {
    case .tag(let tag, let own): return .tag(tag, notices: notices + own)
    case .rows(let rows) where !notices.isEmpty: return .rows(ObservedRows(rows, notices: notices))
    default: return outcome
    }
  }

  /// Unpacks and decodes files as `\import` does. A script among them may read further files.
  private func read(_ names: [String], for hostedSession: HostedSession, _ files: any FileStore)
    throws(EngineError) -> (files: [AttachedFiles.File], notices: [Notice])
  {
    var open = names
    var found: [AttachedFiles.File] = []
    var notices: [Notice] = []
    while let name = open.popLast() {
      if found.contains(where: { $0.name == name }) { continue }
      let source = try files.source(name, budget)
      if source.fileExtension == "bson" {
        found.append((name, try source.contents()))
        continue
      }
      let (content, encoding) = try source.text()
      if encoding != .utf8 { notices.append("\(name) was read as \(encoding.rawValue)") }
      try budget.checkLimits()
      found.append((name, content))
      open += hostedSession.session.importExport?.filesRead(by: content.span) ?? []
    }
    return (found, notices)
  }
}
