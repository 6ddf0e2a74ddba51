import EngineAPI
import Labs

/// The comment blocks of a lab.
extension LessonParser {
  static let labBlocks = ["starter", "judge", "solution", "mistake"]

  mutating func readLabBlock(_ kind: String, option: String, _ body: Range<Int>) {
    let start = body.lowerBound - 1
    let isInline = lesson.kind == .handout && !body.isEmpty
    let text = isInline ? body.map { lines[$0].dropFirst(2) }.joined(separator: "\n") : nil
    guard kind != "starter" else {
      // The lesson is untrusted, and this file is written to the learner's folder.
      let isPlain = option.allSatisfy {
        $0.isLetter || $0.isNumber || "-_".contains($0) || $0 == "."
      }
      if !isPlain || option.hasPrefix(".") || !NodeProgram.isPath(option) {
        recordMistake("'starter' takes a file name without a folder, such as node.js", at: start)
      }
      if isInline { return starter = .init(path: "", line: start + 1, name: option, text: text) }
      return starter = source(option, body, changing: nil)
    }
    guard let starter else {
      return recordMistake("a lab needs a 'starter' block before its exercises", at: start)
    }
    let previous = lesson.exercises.dropLast().compactMap { $0.stage?.solution }.last ?? starter
    changeExercise(at: start) { parser, exercise in
      switch (kind, exercise.stage, exercise.stage?.solution) {
      case ("judge", nil, _) where body.isEmpty || isInline:
        exercise.stage = LabStage(
          starter: starter, previous: previous,
          settings: option.split(separator: " ").map(String.init), line: start + 1,
          harnessText: text)
      case ("solution", _?, nil):
        exercise.stage?.solution = parser.source(option, body, changing: previous)
      case ("mistake", _, let solution?):
        exercise.stage?.mistakes += [parser.source(option, body, changing: solution)]
      default:
        parser.recordMistake(
          "a stage has a 'judge' on one line, then a 'solution', then its 'mistake' blocks",
          at: start)
      }
    }
  }

  private mutating func source(_ name: String, _ body: Range<Int>, changing base: LabStage.Source?)
    -> LabStage.Source
  {
    var rest = body
    let path = take("from", from: &rest)
    if path == nil, base == nil { recordMistake("expected 'from: FILE'", at: body.lowerBound) }
    var source = LabStage.Source(
      path: path ?? base?.path ?? "", edits: path == nil ? base?.edits ?? [] : [],
      line: body.lowerBound, name: name)
    func text(after mark: String) -> String? {
      let marked = rest.prefix { lines[$0] == mark || lines[$0].hasPrefix(mark + " ") }
      rest.removeFirst(marked.count)
      return marked.isEmpty ? nil : marked.map { lines[$0].dropFirst(2) }.joined(separator: "\n")
    }
    while let index = rest.first {
      guard let old = text(after: "-"), !old.isEmpty, let new = text(after: "+") else {
        recordMistake("expected lines with '- OLD', followed by lines with '+ NEW'", at: index)
        break
      }
      source.edits.append(.init(old: old, new: new, line: index + 1))
    }
    return source
  }
}
