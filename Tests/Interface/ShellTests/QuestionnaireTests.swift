import EngineAPI
import TestKit
import Testing

@testable import Shell

/// Tests of the `\decide` questionnaire.
@Suite struct QuestionnaireTests {
  /// Typed inputs, each with the resulting arguments, or nil if the questionnaire is canceled.
  static let rows: [(typed: [String?], words: [String]?)] = [
    (
      ["", "", "", "", ""],
      ["links", "machines=one", "loss=typical", "size=typical", "queries=known"]
    ),
    (
      ["3", "many", "lat", "none", "d", "2"],
      ["events", "machines=many", "reads=latest", "loss=none", "size=disk", "queries=adhoc"]
    ),
    (
      ["what?", "ra", " Readings ", "0", "1", "n", "m", ""],
      ["readings", "machines=one", "loss=none", "size=memory", "queries=known"]
    ),
    (["links", nil], nil), ([nil], nil),
  ]

  @Test(arguments: rows)
  func `a choice can be given by name, prefix or number`(typed: [String?], words: [String]?) {
    let output = TextBuffer()
    var left = typed
    let found = Questionnaire(output: output) { _, choices in
      #expect(choices.count > 1)
      return left.isEmpty ? nil : left.removeFirst()
    }.run()
    #expect(found == words, "\(output.take())")
    #expect(left.isEmpty)
  }
}
