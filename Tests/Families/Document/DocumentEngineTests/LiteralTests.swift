import EngineAPI
import JavaScript
import Rendering
import TestKit
import Testing

@testable import DocumentEngine

/// Data literals in a script bypass the parser. Their values, printed form and errors must be the
/// same either way.
@Suite struct LiteralTests {
  private static let names = [
    "a", "b", "c1", "_id", "$x", "\"a\"", "'b c'", "\"größe\"", "\"\"", "größe", "class", "get",
    "toString", "length", "1", "\"2\"", "\"#a\"", "__proto__", "\"a\\nb\"", "[1 + 1]",
    "constructor",
  ]
  private static let scalars = [
    "0", "-0", "7", "-12", "2147483647", "2147483648", "-2147483648", "9007199254740993", "1.5",
    "-0.25", "5.0", "5.", ".5", "1e3", "1E-7", "123456789012345678901234567890", "0.1", "1.005",
    "0x1F", "010", "1_000", "3n", "- 5", "+5", "true", "false", "null", "undefined", "nullable",
    "\"\"", "'x'", "\"it's\"", "'\\u00e9\\n'", "\"\\ud83d\\ude00\"", "'\\0'", "'ü😀'", "'\\q'",
    "'\\x4'",
    "`t`", "/a\\/b/i", "1 + 1", "NaN", "new Date(5)", "ObjectId('65a5a5a5a5a5a5a5a5a5a5a5')",
    "4.9e-324", "1.7976931348623157e308", "1e999",
    "179769313486231580793728971405303415079934132710",
  ]
  /// Ways to use a literal: directly, destructured, mutated, or nested in another value.
  private static let uses = [
    "(@)", "x = @", "x = @; x.b = 1; x", "JSON.stringify(@)", "Object.keys(@)", "[...@]",
    "({...@})",
    "var {a, ...rest} = @; rest", "[@, @]", "({deep: @, more: 1})", "x = @; x === x", "@ == @",
    "var y = @; y.length", "Object.freeze(@)", "print(@)", "@.a", "[] = @", "[x] = @", "@ in @",
    "@ = @", "[@, x] = [@, 2]; x", "({a: @, ...x} = @); x", "for (@ of [@]) print(1)",
    "delete @.a", "structure = [@].concat(@); structure.reverse()", "for (const v of @) print(v)",
  ]

  private static func literal(_ random: inout SeededRandom, depth: Int = 0) -> String {
    func blank() -> String { Gen.oneOf(&random, ["", "", "", " ", "\n", "  ", "/**/"]) }
    let count = random.below(depth == 0 ? 5 : 4)
    let isPlain = random.chance(3, in: 4)
    func scalar() -> String {
      isPlain ? scalars[random.below(12)] : Gen.oneOf(&random, scalars)
    }
    func value() -> String {
      depth < 3 && random.chance(1, in: 3) ? literal(&random, depth: depth + 1) : scalar()
    }
    let end = random.chance(1, in: 8) ? "," : ""
    if random.chance(1, in: 2) {
      return "[" + blank() + (0..<count).map { _ in value() + blank() }.joined(separator: ",")
        + (count > 0 ? end : "") + "]"
    }
    let parts = (0..<count).map { _ in
      (isPlain ? names[random.below(7)] : Gen.oneOf(&random, names)) + blank() + ":" + blank()
        + value()
    }
    return "{" + parts.joined(separator: "," + blank()) + (count > 0 ? end : "") + blank() + "}"
  }

  private static func shell(_ engine: DocumentEngine) -> Shell {
    Shell(engine, engine.openClient(named: "main"))
  }

  private func output(to text: String, _ shell: Shell) -> String {
    do throws(EngineError) {
      let value = try shell.realm.run(Array(text.utf8))
      do throws(ScriptError) {
        let stored = ExtendedJSONWriter.text(of: try shell.bson(value), .canonical)
        return "\(stored) \(try shell.realm.inspected(value)) \(shell.realm.takeOutput())"
      } catch { throw shell.realm.uncaught(error) }
    } catch {
      let offset = error.span.map { "\($0.start)" } ?? ""
      return "\(error.code): \(error.message) \(offset) \(shell.realm.takeOutput())"
    }
  }

  @Test func `literals evaluate the same with and without the fast path`() throws {
    let engine = try DocumentEngine.inMemory()
    var (deferredCount, reusedCount) = (0, 0)
    var (shell, parsing) = (Self.shell(engine), Self.shell(engine))
    let seeds = Effort.seeds(400, from: 1)
    for seed in seeds {
      var random = SeededRandom(seed: seed)
      // Both shells must keep the same script state, so reset them together.
      if seed % 100 == 0 { (shell, parsing) = (Self.shell(engine), Self.shell(engine)) }
      parsing.realm.literalReader = nil
      let use = random.chance(1, in: 2) ? "(@)" : Gen.oneOf(&random, Self.uses)
      let parts = use.split(separator: "@", omittingEmptySubsequences: false)
      var text = ""
      // The second script has the same shape as the first, so it reuses the compiled code.
      for _ in 0..<2 {
        text = String(parts[0])
        for part in parts.dropFirst() { text += Self.literal(&random) + part }
        let (found, expected) = (output(to: text, shell), output(to: text, parsing))
        reusedCount += shell.realm.hasReused ? 1 : 0
        if found != expected {
          Issue.record(Comment(rawValue: "seed \(seed): \(text)\nis  \(found)\nnot \(expected)"))
          return
        }
      }
      if use == "(@)", case .object(let object)? = try? shell.realm.run(Array(text.utf8)) {
        deferredCount += object.deferred == nil ? 0 : 1
      }
    }
    #expect(deferredCount >= seeds.count / 10, "the reader took \(deferredCount)")
    #expect(reusedCount >= seeds.count / 10, "scripts were compiled once for \(reusedCount) others")
  }

  /// Rendering an encoded document directly gives the same text as rendering its decoded fields.
  @Test func `encoded and decoded documents render identically`() throws {
    let renderer = Renderer(Presentation(format: .json))
    func text(_ value: EngineAPI.Value) throws -> String {
      let output = TextBuffer()
      try renderer.render(.value(value), to: output)
      return output.text
    }
    for seed in Effort.seeds(200, from: 1) {
      var source = RandomDocuments(seed: seed)
      let document = source.document()
      let (found, expected) = (try text(.encoded(.init(document))), try text(document.decoded))
      if found != expected {
        Issue.record(Comment(rawValue: "seed \(seed): \(found)\nnot \(expected)"))
        return
      }
    }
  }
}
