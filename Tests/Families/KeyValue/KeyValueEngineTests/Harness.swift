import EngineAPI
import Rendering
import TestKit

@testable import KeyValueEngine

/// A kv engine on an in-memory disk with a manual clock. It takes command lines and returns
/// uncolored terminal output.
final class Harness {
  let disk: any Disk
  let clock: VirtualClock
  private(set) var engine: KeyValueEngine
  private var sessions: [String: KeyValueSession] = [:]
  private let renderer = Renderer.unlimited()

  init(
    disk: any Disk = MemoryDisk(), seed: UInt64 = 1, clock: VirtualClock = VirtualClock()
  ) throws(EngineError) {
    self.disk = disk
    self.clock = clock
    engine = try KeyValueEngine(
      environment: Environment(
        time: clock, disk: disk, interrupt: InterruptFlag(), seed: seed))
  }

  /// Reopens the engine from its disk.
  func reopen() throws(EngineError) {
    sessions = [:]
    let strictness = engine.environment.strictness
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    engine = try KeyValueEngine(environment: engine.environment)
  }

  /// Clears the disk and reopens the engine.
  func reset() throws(EngineError) {
    do throws(DiskError) { try disk.restore(DiskImage()) } catch { throw .device(error) }
    try reopen()
  }

  func session(_ name: String = "main") -> KeyValueSession {
    if let session = sessions[name] { return session }
    guard let session = engine.openSession(named: name) as? KeyValueSession else {
      preconditionFailure("the engine opens its own sessions")
    }
    sessions[name] = session
    return session
  }

  /// Runs one line and returns the reply, followed by any pushes and completed waits. `B: GET k`
  /// runs in session B, and `advance 500` advances the clock by 500 ms. `crash`, `checkpoint`,
  /// `why` (for session `main`) and `view TOPIC …` act on the engine.
  func run(_ line: String) -> String {
    do throws(EngineError) {
      return try output(for: line)
    } catch {
      return rendered(error)
    }
  }

  private func output(for line: String) throws(EngineError) -> String {
    let words = line.split(separator: " ", maxSplits: 1)
    if words.first == "advance", let duration = words.last.flatMap({ Int64($0) }) {
      clock.advance(byMilliseconds: duration)
      try engine.advance()
      return takeEvents().joined(separator: "\n")
    }
    if line == "checkpoint" {
      try engine.checkpoint()
      return ""
    }
    if line == "crash" {
      do throws(DiskError) { try disk.crash() } catch { throw .device(error) }
      try reopen()
      return ""
    }
    if line == "why" { return session().why().map { rendered($0.figure()) } ?? "nothing" }
    if words.first == "view", let topic = line.split(separator: " ").dropFirst().first {
      let arguments = line.split(separator: " ").dropFirst(2).map(String.init)
      return rendered(try engine.viewModel(of: String(topic), arguments: arguments).figure())
    }
    var name = "main"
    var command = line
    if let colon = line.firstIndex(of: ":"), colon < line.firstIndex(of: " ") ?? line.endIndex {
      name = String(line[..<colon])
      command = String(line[line.index(after: colon)...].drop { $0 == " " })
    }
    var lines: [String] = []
    do throws(EngineError) {
      lines.append(rendered(try session(name).execute(command)))
      lines += session(name).takeNotices().map { "NOTICE: \($0)" }
    } catch {
      lines.append(rendered(error))
    }
    return (lines + takeEvents()).joined(separator: "\n")
  }

  /// Returns the results of completed waits and the pushed messages, labeled by session.
  private func takeEvents() -> [String] {
    let events = engine.events.take()
    let waits = events.compactMap { event -> String? in
      guard case .finished(let wait) = event else { return nil }
      return switch wait.result {
      case .success(let outcome): labelled(wait.session, rendered(outcome))
      case .failure(let error): labelled(wait.session, rendered(error))
      }
    }
    let pushes = events.compactMap { event -> (session: String, text: String)? in
      guard case .pushed(.reply(let reply), let session) = event else { return nil }
      return (session, labelled(session, rendered(Outcome.reply(reply))))
    }
    return waits
      + sessions.keys.sorted().flatMap { name in
        pushes.filter { $0.session == name }.map(\.text)
      }
  }

  private func labelled(_ session: String, _ text: String) -> String {
    let blanks = "\n" + String(repeating: " ", count: session.count + 2)
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    return "\(session)> " + lines.joined(separator: blanks)
  }

  private func rendered(_ outcome: Outcome) -> String {
    if case .blocked = outcome { return "(blocked)" }
    let output = TextBuffer()
    try? renderer.render(outcome, to: output)
    return trimmed(output.text)
  }

  private func rendered(_ figure: Figure) -> String {
    let output = TextBuffer()
    renderer.render(figure, to: output)
    return output.text.split(separator: "\n").map { line in
      String(line.reversed().drop { $0 == " " }.reversed())
    }.joined(separator: "\n")
  }

  private func rendered(_ error: EngineError) -> String { "(error) \(error.message)" }

  private func trimmed(_ text: String) -> String {
    text.hasSuffix("\n") ? String(text.dropLast()) : text
  }

  /// Appends a value in a form that is independent of its hash table layout.
  private func appendValue(of entry: Entry, database: Int, to bytes: inout [UInt8]) {
    // As in Redis, INCRBYFLOAT stores `embstr` but is logged as a SET, which may store `int`.
    if entry.kind == .integerString || entry.kind == .inlineString {
      bytes += [Entry.Kind.inlineString.rawValue] + entry.withString(\.copied)
      return
    }
    bytes.append(entry.kind.rawValue)
    if entry.kind == .stream {
      appendStream(entry.key.copied, database: database, to: &bytes)
      return
    }
    guard [.tableSet, .tableHash, .expiringHash].contains(entry.kind) else {
      engine.keyspace.codec.encode(entry, into: &bytes)
      return
    }
    let members = TableValue(payload: entry.payload).table.pointee.entries
      .map { member -> [UInt8] in
        let value = entry.isHash ? member.withString(\.copied) : []
        return member.key.copied + Array(" \(member.expiry ?? 0) ".utf8) + value
      }
    for member in members.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
      withWord(member) { ValueCodec.append($0, to: &bytes) }
    }
  }

  /// Appends a stream's XINFO STREAM FULL output, without the radix tree fields.
  private func appendStream(_ key: [UInt8], database: Int, to bytes: inout [UInt8]) {
    let probe = session("probe")
    probe.databaseIndex = database
    let words = [Array("XINFO".utf8), Array("STREAM".utf8), key, Array("FULL".utf8)]
    guard case .reply(.array(let fields))? = try? probe.execute(words: words) else { return }
    for index in stride(from: 0, to: fields.count - 1, by: 2) {
      if case .bulk(let name) = fields[index], name.starts(with: "radix".utf8) { continue }
      bytes += Array("\(fields[index]) \(fields[index + 1])".utf8)
    }
  }

  /// Every key with its type, expiry and encoded value. Equal keyspaces have equal contents
  /// regardless of hash table layout.
  var contents: [String: [UInt8]] {
    var contents: [String: [UInt8]] = [:]
    for index in 0..<Keyspace.databaseCount {
      for entry in engine.keyspace.databases[index].pointee.table.entries {
        if let expiry = entry.expiry, expiry <= clock.nowMilliseconds { continue }
        var bytes: [UInt8] = []
        Varint.append(signed: entry.expiry ?? -1, to: &bytes)
        appendValue(of: entry, database: index, to: &bytes)
        contents["\(index):\(QuotedBytes.text(of: entry.key.copied))"] = bytes
      }
    }
    return contents
  }
}
