import EngineAPI
import RemoteClient
import SQLEngine
import Server

/// What a message has begun. It goes on step by step, as its statements wait for others and the
/// client for the network.
protocol Activity: AnyObject {
  func proceed() -> ActivityProgress
  /// Takes the client's messages while ``proceed()`` says that it listens.
  var intake: CopyLoader? { get }
  /// The client wants it to end, and no statement runs.
  func interrupt()
}

extension Activity {
  var intake: CopyLoader? { nil }

  func interrupt() {}
}

enum ActivityProgress {
  case done
  /// For a statement's answer, or until the client has read more.
  case waits
  /// For messages of the client.
  case listens
}

/// The statements of a Query, one after the other, up to the first that fails.
final class SimpleQuery: Activity {
  private unowned let dialogue: PostgreSQLHandler
  private let text: [UInt8]
  private let ranges: [Range<Int>]
  private var next = 0
  private var execution: Execution?
  private var hasFailed = false

  init(_ text: [UInt8], _ ranges: [Range<Int>], of dialogue: PostgreSQLHandler) {
    self.text = text
    self.ranges = ranges
    self.dialogue = dialogue
    if ranges.isEmpty { MessageWriter.write("I", to: &dialogue.connection.output) }
    if ranges.count > 1 {
      dialogue.isGrouping = true
      _ = dialogue.ask(.group)
    }
  }

  var intake: CopyLoader? { execution?.intake }

  func interrupt() { execution?.interrupt() }

  func proceed() -> ActivityProgress {
    while true {
      guard let execution else {
        guard next < ranges.count, !hasFailed else { break }
        begin(ranges[next])
        continue
      }
      switch execution.proceed() {
      case .waits: return .waits
      case .listens: return .listens
      case .failed(let error): fail(error, in: ranges[next])
      case .ended, .suspended:
        self.execution = nil
        next += 1
      }
    }
    dialogue.activity = Settlement(of: dialogue, hasFailed: hasFailed)
    return .done
  }

  private func begin(_ range: Range<Int>) {
    let statement = Array(text[range])
    do throws(EngineError) {
      let outline =
        Self.mentionsCopy(statement)
        ? try dialogue.preparing?.outline(of: statement.span, parameterTypes: []) : nil
      execution = Execution(statement, outline?.transfer, describesRows: true, of: dialogue)
    } catch {
      fail(error, in: range)
    }
  }

  /// Places in the text of an error are those of the whole Query.
  private func fail(_ error: EngineError, in range: Range<Int>) {
    hasFailed = true
    execution = nil
    var placed = error
    if let span = error.span {
      placed.span = SourceSpan(span.start + range.lowerBound..<span.end + range.lowerBound)
    }
    dialogue.write(placed, in: text)
    dialogue.failTransaction()
  }

  /// COPY has to be known before it runs; other statements are spared the question.
  private static func mentionsCopy(_ statement: [UInt8]) -> Bool {
    statement.withUnsafeBufferPointer { bytes in
      let word = Array("copy".utf8)
      guard bytes.count > word.count else { return false }
      return (0..<(bytes.count - word.count)).contains { start in
        bytes[start] | 0x20 == word[0]
          && word.indices.allSatisfy { bytes[start + $0] | 0x20 == word[$0] }
      }
    }
  }
}

/// Sync, or the end of a Query: what was one transaction ends, and the client may go on.
final class Settlement: Activity {
  private unowned let dialogue: PostgreSQLHandler
  private var end: PendingAnswer?

  init(of dialogue: PostgreSQLHandler, hasFailed: Bool = false) {
    self.dialogue = dialogue
    guard dialogue.isGrouping else { return }
    end = dialogue.ask(.end(commits: !hasFailed && !dialogue.hasFailedGroup))
  }

  func proceed() -> ActivityProgress {
    if let end {
      guard let result = end.result else { return .waits }
      switch result {
      case .failure(let error): dialogue.write(error)
      case .success(let outcome):
        dialogue.write(notices: outcome.notices)
      }
    }
    (dialogue.isGrouping, dialogue.hasFailedGroup) = (false, false)
    dialogue.writeReady()
    return .done
  }
}
