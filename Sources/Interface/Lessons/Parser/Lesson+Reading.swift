import EngineAPI
import Shell

extension Lesson {
  /// Whether a text is a lesson, that is, starts with front matter that has the key `lesson:`.
  public static func isLesson(_ text: String) -> Bool {
    FrontMatter(LessonParser.lines(of: text).map(\.trimmedRight)).isLesson
  }

  /// Parses the text of a lesson.
  /// - Throws: all mistakes, with their line numbers.
  public init(parsing text: String, path: String, seed: UInt64 = 0) throws(LessonMistakes) {
    var parser = LessonParser(text, path: path, seed: seed)
    self = try parser.parse()
    guard let count = parser.namedVariants.max(), count > 1 else { return }
    func mistake(_ message: String) -> LessonMistakes {
      LessonMistakes(path: path, mistakes: [.init(line: 1, message: message)])
    }
    guard parser.namedVariants.count == count else {
      throw mistake("variants must be numbered consecutively from 1")
    }
    variantSteps = [steps]
    for number in 2...count {
      var other = LessonParser(text, path: path, variant: number, seed: seed)
      let otherSteps = try other.parse().steps
      // Progress is saved by the numbers of steps and exercises.
      guard otherSteps.map(\.exercises.count) == steps.map(\.exercises.count) else {
        throw mistake("variants 1 and \(number) need the same number of exercises in each step")
      }
      variantSteps.append(otherSteps)
    }
  }

  /// Reads and parses a lesson file.
  /// - Returns: the lesson and its text.
  static func open(_ path: String, from files: any FileStore, seed: UInt64 = 0) throws(EngineError)
    -> (lesson: Lesson, text: String)
  {
    let text = try files.text(of: path)
    do throws(LessonMistakes) {
      return (try Lesson(parsing: text, path: path, seed: seed), text)
    } catch { throw error.error }
  }
}
