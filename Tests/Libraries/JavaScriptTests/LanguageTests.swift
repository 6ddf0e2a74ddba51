import EngineAPI
import TestKit
import Testing

@testable import JavaScript

@Suite struct LanguageTests {
  /// Each block runs in its own realm. A command's output is its printed text and its result.
  @Test(arguments: try GoldenScript.all()) func `scripts`(script: GoldenScript) throws {
    // In a debug build, the stack of a test's thread is too small to parse nested functions.
    let sizeBytes = 2 << 20
    let fiber = FiberGroup(callDepthMax: 2 * sizeBytes / Environment.callSizeBytes).makeFiber()
    var realm = makeRealm(stackSizeBytes: sizeBytes)
    script.check(beforeBlock: { realm = makeRealm(stackSizeBytes: sizeBytes) }) { command in
      var text = ""
      fiber.start { [realm] in text = output(for: command, in: realm) }
      return text
    }
  }

  @Test func `the end of a statement is found`() {
    let rows: [(String, String?)] = [
      ("db.a.find()\n", "db.a.find()\n"), ("a; b", "a;"), ("f(\n", nil), ("f(\n1)\n", "f(\n1)\n"),
      ("db.a\n.find()\nx\n", "db.a\n.find()\n"),
      ("if (a) {\n}\nelse { b }\nc", "if (a) {\n}\nelse { b }\n"),
      ("function f()\n", nil), ("function f() {\n", nil), ("x = {class: 1}\n", "x = {class: 1}\n"),
      ("`a ${b}\n", nil), ("`a ${ `c` }`\n", "`a ${ `c` }`\n"), ("/* a\n", nil), ("'a\n", "'a\n"),
      ("a = /[/]{/\nb", "a = /[/]{/\n"), ("do { a } while (b)\nc", "do { a } while (b)\n"),
      ("x =\n", nil), ("x => {\n", nil), ("use shop\nshow dbs", "use shop\n"),
      ("for (const a of b)\n", nil), ("a / 2 / 1\nb", "a / 2 / 1\n"),
    ]
    for (text, expected) in rows {
      let bytes = Array(text.utf8)
      let extent = bytes.withUnsafeBufferPointer { ScriptExtent.extent(of: $0, isAtEnd: false) }
      switch extent {
      case .statement(let count), .statementUnlessContinued(let count):
        check(
          String(decoding: bytes[..<count], as: UTF8.self) == expected, "\(text) ends at \(count)")
      default: check(expected == nil, "\(text) does not end")
      }
    }
  }

  @Test func `unclosed parentheses are parsed only once`() {
    let text = Array(String(repeating: "f((async(", count: 5).utf8)
    text.withUnsafeBufferPointer { text in
      var parser = ScriptParser(text, stack: makeRealm().stack)
      #expect(throws: ScriptParser.ParseError.self) { _ = try parser.parseScript() }
      // Counts every parenthesis except the first, which opens a call's arguments.
      #expect(parser.arrowGroups.count == 14)
    }
  }

  private func check(_ holds: Bool, _ message: String) {
    #expect(holds, Comment(rawValue: message))
  }

  private func makeRealm(stackSizeBytes: Int = 384 << 10) -> Realm {
    let realm = Realm(
      budget: StatementBudget(interrupt: InterruptFlag()), time: VirtualClock(),
      stackSizeBytes: stackSizeBytes, makeSeed: { 1 })
    realm.makeGlobal = { [unowned realm] name in
      name == "print"
        ? .object(
          realm.function("print", 1) { call throws(ScriptError) in
            try call.realm.write(line: try call.realm.line(of: call.arguments))
            return .undefined
          }) : nil
    }
    return realm
  }

  private func output(for command: String, in realm: Realm) -> String {
    do throws(EngineError) {
      let value = try realm.run(Array(command.utf8))
      var text = realm.takeOutput()
      if case .undefined = value { return text }
      text += (try? realm.inspected(value)) ?? "?"
      return text
    } catch {
      let hint = error.hint.map { " (\($0))" } ?? ""
      return realm.takeOutput() + "\(error.code): \(error.message)\(hint)"
    }
  }
}
