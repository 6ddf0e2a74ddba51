import EngineAPI

/// The errors in a lesson file, each with its line number.
public struct LessonMistakes: Error, Equatable {
  struct Mistake: Equatable {
    /// The 1-based line number.
    var line: Int
    var message: String
  }

  var path: String
  var mistakes: [Mistake]

  /// One line per error: `shop.lesson.md:12: an exercise needs a solution`.
  public var description: String {
    mistakes.map { "\(path):\($0.line): \($0.message)" }.joined(separator: "\n")
  }

  /// The mistakes as a single error, for display at the prompt.
  public var error: EngineError { EngineError("lesson", .syntax, description) }
}
