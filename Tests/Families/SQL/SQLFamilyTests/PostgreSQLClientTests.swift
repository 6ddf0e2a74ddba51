import EngineAPI
import SQLFamily
import ServerKit
import TestKit
import Testing

@testable import Workbench

/// Connection-level behavior: cancel requests, encryption requests, undo and corrupted messages.
struct PostgreSQLClientTests {
  private let harness = Harness([sqlFamily])

  /// Sends messages and returns the responses, one line each.
  private func send(_ id: Int, _ lines: String...) -> [String] {
    PostgreSQLMessages.lines(
      of: harness.send(lines.flatMap { PostgreSQLMessages.bytes(of: $0) ?? [] }, from: id))
  }

  /// - Returns: the connection's key for cancel requests.
  private func open(_ id: Int) -> [UInt8] {
    harness.open(id, "sql")
    let response = harness.send(PostgreSQLMessages.bytes(of: "Startup user anna") ?? [], from: id)
    // The response ends with BackendKeyData, whose payload is 8 bytes, and a 6-byte ReadyForQuery.
    return Array(response.dropLast(6).suffix(8))
  }

  @Test func `a blocked statement can be canceled from another connection`() {
    _ = open(1)
    let key = open(2)
    _ = send(1, "Query create table t (a int)", "Query begin; lock table t")
    #expect(send(2, "Query begin; table t") == ["C BEGIN"])
    #expect(harness.handleEarly(at: [0, 0, 0, 16, 4, 0xD2, 0x16, 0x2E] + key) == [])
    #expect(
      PostgreSQLMessages.lines(of: harness.take(2)) == [
        "E S=ERROR C=57014 M=canceling statement due to user request", "Z E",
      ])
    // Only the first client holds the lock.
    #expect(send(1, "Query drop table t; commit").last == "Z I")
  }

  @Test func `a cancel request for an idle client does not stop its next statement`() {
    _ = open(1)
    let key = open(2)
    _ = send(1, "Query create table t (a int)", "Query begin; lock table t")
    harness.open(3, "sql")
    #expect(harness.handleEarly(at: [0, 0, 0, 16, 4, 0xD2, 0x16, 0x2E] + key) == [])
    harness.disconnect(3)
    #expect(send(2, "Query delete from t").isEmpty)
    _ = send(1, "Query commit")
    #expect(PostgreSQLMessages.lines(of: harness.take(2)) == ["C DELETE 0", "Z I"])
  }

  @Test func `SSLRequest and GSSENCRequest are declined immediately`() {
    #expect(harness.handleEarly(at: [0, 0, 0, 8, 4, 0xD2, 0x16, 0x2F]) == [UInt8(ascii: "N")])
    #expect(harness.handleEarly(at: [0, 0, 0, 8, 4, 0xD2, 0x16, 0x30]) == [UInt8(ascii: "N")])
    #expect(harness.handleEarly(at: Array("PING\r\n\r\n".utf8)) == nil)
  }

  @Test func `a client keeps its prepared statements across an undo`() throws {
    _ = open(1)
    _ = send(1, "Query create table t (a int)", "Query insert into t values (1)")
    #expect(send(1, "Parse s - insert into t values ($1)", "Sync") == ["1", "Z I"])
    _ = try harness.workbench.time.undo(in: nil)
    #expect(send(1, "Query table t") == ["T a:23", "C SELECT 0", "Z I"])
    #expect(send(1, "Bind - s 5", "Execute -", "Sync") == ["2", "C INSERT 0 1", "Z I"])
    #expect(send(1, "Query table t") == ["T a:23", "D 5", "C SELECT 1", "Z I"])
  }

  @Test func `corrupted messages never crash the server`() throws {
    let path = "Scripts/PostgreSQL"
    let lines = try GoldenScript.all(in: path).flatMap(\.blocks).flatMap(\.commandLines)
    let messages = lines.compactMap { line in
      PostgreSQLMessages.bytes(
        of: line.dropFirst().hasPrefix(": ") ? String(line.dropFirst(3)) : line)
    }
    _ = open(1)
    _ = send(1, "Query create table t (a int, b text)")
    var random = SeededRandom(seed: 7)
    for round in 2..<Effort.size(short: 150, long: 400) {
      _ = open(round)
      for _ in 0..<5 {
        var message = messages[Int(random.next() % UInt64(messages.count))]
        for _ in 0..<Int(random.next() % 4) where !message.isEmpty {
          let index = Int(random.next() % UInt64(message.count))
          message[index] = UInt8(truncatingIfNeeded: random.next())
        }
        _ = harness.send(message, from: round)
      }
      harness.disconnect(round)
    }
    #expect(send(1, "Query select 1").last == "Z I")
  }
}
