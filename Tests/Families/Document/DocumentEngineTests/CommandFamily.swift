import EngineAPI
import TestKit

@testable import DocumentEngine

/// The engine without its shell. Each statement is a MongoDB command in Extended JSON that runs in
/// the database `test`, so the test harness can exercise the drivers' code path.
let commandFamily = Family(
  FamilyNames("commands"), system: "MongoDB's protocol", summary: "commands as JSON",
  manual: { Manual(pages: []) },
  open: { (environment) throws(EngineError) in CommandEngine(try DocumentEngine(environment)) })

final class CommandEngine: Engine {
  let documents: DocumentEngine

  init(_ documents: DocumentEngine) { self.documents = documents }

  func openSession(named name: String) -> any Session { CommandSession(name, documents) }
  func advance() throws(EngineError) { try documents.advance() }
  var nextDeadlineMilliseconds: Int64? { documents.nextDeadlineMilliseconds }
  func flushBuffers() throws(EngineError) { try documents.flushBuffers() }
  var events: EventQueue {
    get { documents.events }
    set { documents.events = newValue }
  }
  var topics: [Topic] { documents.topics }
  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try documents.viewModel(of: topic, arguments: arguments)
  }
  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    try documents.perform(task)
  }
  var unsyncedWrites: UnsyncedWrites { documents.unsyncedWrites }
  var recovery: any ViewModel { documents.recovery }
  func close() throws(EngineError) { try documents.close() }
  func reseed(_ seed: UInt64) { documents.reseed(seed) }
  var changeCount: Int? { documents.changeCount }
}

final class CommandSession: Session {
  let name: String
  private let engine: DocumentEngine
  private let client: ClientSession

  init(_ name: String, _ engine: DocumentEngine) {
    self.name = name
    self.engine = engine
    client = engine.openClient(named: name)
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent { .line(of: text, isAtEnd) }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    let command = try ExtendedJSONReader.value(text).document ?? [:]
    let reply = try engine.run(command, in: "test", session: client)
    if let batch = (reply.value(at: "cursor.firstBatch") ?? reply.value(at: "cursor.nextBatch"))?
      .array
    {
      let rest = reply.value(at: "cursor.id")?.integer == 0 ? "" : " …"
      return .value(
        .text(batch.map { ExtendedJSONWriter.text(of: $0) }.joined(separator: "\n") + rest))
    }
    return .value(.text(ExtendedJSONWriter.text(of: reply.removing("ok"))))
  }

  func close() { engine.close(client) }

  var restoreStatements: [String]? { client.transaction == nil ? [] : nil }

  func why() -> (any ViewModel)? { engine.why(client) }
}
