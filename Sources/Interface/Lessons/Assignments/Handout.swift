import EngineAPI
import Labs
import Shell
import Workbench

/// Makes the students' copy of an assignment or a lab.
///
/// A lab's starter and harness are copied into the handout, because the folder that they come from
/// also holds the solutions.
enum Handout {
  static func text(of lesson: Lesson, source: String, files: any FileStore) throws(EngineError)
    -> String
  {
    var lines = LessonParser.lines(of: source).map(\.trimmedRight)
    var secret: Set<Int> = []
    var replacements: [Int: String] = [:]
    for entry in FrontMatter(lines).values {
      if entry.key == "kind" { replacements[entry.line - 1] = "kind: handout" }
      // Each `{{name}}` in a lab's blocks must remain, for the student's seed to fill in.
      guard entry.key == "values", lesson.kind == .lab else { continue }
      (replacements[entry.line - 1], lines[entry.line - 1]) = (lines[entry.line - 1], "values: []")
    }
    let folder = LessonFiles(files, besides: lesson.path)
    for variant in 1...lesson.variantCount {
      var parser = LessonParser(lines.joined(separator: "\n"), path: lesson.path, variant: variant)
      do throws(LessonMistakes) { _ = try parser.parse() } catch { throw error.error }
      if let index = parser.embeddedCommentLines.subtracting(parser.secretLines).min() {
        throw .usage(
          "line \(index + 1): students would see this comment; "
            + "move it to the start of a line, outside any hint")
      }
      secret.formUnion(parser.secretLines)
      for exercise in parser.lesson.exercises {
        // A solution can begin with a command, which has no prompt of its own.
        let first = exercise.solution.inputs.lazy.compactMap(\.address).first
        guard let line = parser.solutionLines[exercise.number],
          let prompt = exercise.startingPrompt(in: first?.family) ?? first
        else { continue }
        replacements[line] = "<!-- prompt \(prompt.label) -->"
      }
      for stage in parser.lesson.exercises.compactMap(\.stage) {
        replacements[stage.starter.line - 1] = try block(
          ["starter", stage.fileName], stage.program(stage.starter, in: folder))
        replacements[stage.line - 1] = try block(
          ["judge"] + stage.settings, stage.harness(in: folder))
      }
    }
    return lines.indices.compactMap { replacements[$0] ?? (secret.contains($0) ? nil : lines[$0]) }
      .joined(separator: "\n")
  }

  private static func block(_ words: [String], _ program: NodeProgram?) throws(EngineError)
    -> String
  {
    let head = "<!-- " + words.joined(separator: " ")
    guard let program else { return head + " -->" }
    let body = program.lines.map { "+ \($0)".trimmedRight }
    guard !body.contains(where: { $0.hasSuffix("-->") }) else {
      throw .usage("a line of \(program.path) ends in '-->', which a handout cannot hold")
    }
    return ([head] + body + ["-->"]).joined(separator: "\n")
  }
}
