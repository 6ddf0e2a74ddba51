import EngineAPI
import Storage

/// A minimal family that stores numbers by name and logs each change as typed. The host provides
/// sessions, `\undo`, `\crash`, views, help and completion.
let tallyFamily = Family(
  FamilyNames("tally"), system: "Tally 1", summary: "numbers by name", manual: { tallyManual },
  open: { (environment) throws(EngineError) in try TallyEngine(environment) })

private let tallyManual = Manual(pages: [
  ManualPage(
    "add", group: "numbers", syntax: "name number", summary: "Adds to a number, which begins at 0.",
    examples: [.init("add a 2", "(integer) 2"), .init("add a 5", "(integer) 7")]),
  ManualPage("drop", group: "numbers", syntax: "name", summary: "Forgets a number."),
  ManualPage(
    "list", group: "numbers", summary: "All numbers, by name.",
    examples: [.init("add b 1", "(integer) 1"), .init("list", "1) \"b=1\"")]),
])

private final class TallyEngine: Engine {
  var events = EventQueue()
  private(set) var numbers: [String: Int64] = [:]
  private(set) var changeCount: Int? = 0
  let recovery: any ViewModel
  private let log: WriteAheadLog

  init(_ environment: Environment) throws(EngineError) {
    var records: [[UInt8]] = []
    do throws(StorageError) {
      (log, recovery) = try WriteAheadLog.open(on: environment.disk, prefix: "tally", from: 0) {
        records.append($1)
      }
    } catch { throw error.engineError }
    for record in records { _ = apply(Self.words(record)) }
  }

  func openSession(named name: String) -> any Session { TallySession(name: name, engine: self) }

  static func words(_ text: [UInt8]) -> [String] {
    String(decoding: text, as: UTF8.self).split { " ;\n".contains($0) }.map(String.init)
  }

  /// Runs a command. A change is synced to disk before it becomes visible.
  func run(_ words: [String]) throws(EngineError) -> Outcome {
    if words == ["list"] {
      return .reply(
        .array(numbers.sorted { $0.key < $1.key }.map { .text("\($0.key)=\($0.value)") }))
    }
    guard ["add", "drop"].contains(words.first), words.count == (words[0] == "add" ? 3 : 2) else {
      throw EngineError("ERR", .syntax, "'\(words.first ?? "")' is no command of this form")
    }
    log.append(Array(words.joined(separator: " ").utf8))
    do throws(StorageError) { try log.sync() } catch {
      do throws(StorageError) { try log.rollBackToDurable() } catch { throw error.engineError }
      throw error.engineError
    }
    changeCount = (changeCount ?? 0) + 1
    return .reply(.integer(apply(words)))
  }

  private func apply(_ words: [String]) -> Int64 {
    let sum = words[0] == "add" ? numbers[words[1], default: 0] &+ (Int64(words[2]) ?? 0) : nil
    numbers[words[1]] = sum
    return sum ?? 0
  }

  let topics = [Topic("tally.wal", "the log, and what a power cut would lose")]

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    do throws(StorageError) {
      return try log.viewModel(subject: "tally", policy: "sync=always", countMax: 8) {
        String(decoding: $0, as: UTF8.self)
      }
    } catch { throw error.engineError }
  }

  var unsyncedWrites: UnsyncedWrites { log.unsyncedWrites }

  func close() throws(EngineError) {
    do throws(StorageError) { try log.close() } catch { throw error.engineError }
  }
}

private final class TallySession: Session {
  let name: String
  private let engine: TallyEngine

  init(name: String, engine: TallyEngine) {
    self.name = name
    self.engine = engine
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent { .line(of: text, isAtEnd) }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    try engine.run(TallyEngine.words(statement.withUnsafeBufferPointer { Array($0) }))
  }

  var promptSupport: (any PromptSupport)? { ManualPrompt(tallyManual) }
}
