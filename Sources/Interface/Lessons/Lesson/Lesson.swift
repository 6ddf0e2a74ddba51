import EngineAPI

/// A lesson: one Markdown file that serves as a web page, a tutorial in the terminal, and a test.
///
///     Lesson ─┬─ step 0, the introduction ── prose, setup
///             ├─ step 1 ── prose, prediction, transcript, exercise, prose, exercise
///             └─ the closing page ── Recap, In the real system, Further reading
///
/// `steps[0]` is the text above the first `## `, so a step's number is its index.
public struct Lesson: Equatable, Sendable {
  enum Kind: String, CaseIterable {
    case lesson, quiz, drill, challenge, incident, assignment, lab
    /// The students' copy of an assignment or a lab, which has no solutions or checks.
    case handout
  }

  /// The name for `loupe learn NAME`.
  public var name = ""
  public var title = ""
  /// The terms by which `loupe learn TOPIC` finds the lesson, with the main one first.
  var topics: [String] = []
  /// The title of the part of the course that lists it; empty if there is none.
  var part = ""
  var families: [String] = []
  var minutes = 0
  var seed: UInt64 = 0
  /// The names of the prerequisite lessons.
  var needs: [String] = []
  /// The names of former lessons, which now lead to this one.
  var replaces: [String] = []
  var kind = Kind.lesson
  /// Whether a teacher's path has taken the lesson from the built-in course.
  var isBorrowed = false
  /// Whether the front matter has numbers that a student's seed selects.
  var hasValues = false
  var probes: [Probe] = []
  var steps: [Step] = []
  /// The steps of each variant, which differ only in their parts. Empty if there is only one.
  var variantSteps: [[Step]] = []
  public var path: String

  var exercises: [Exercise] { steps.flatMap(\.exercises) }

  var predictions: [Prediction] {
    steps.flatMap(\.parts).compactMap { if case .prediction(let found) = $0 { found } else { nil } }
  }

  var namesPanes: Bool { steps.contains { $0.parts.contains { $0.panes != nil } } }

  /// Whether each exercise's changes are discarded, because students do not have the solutions.
  var hasIndependentExercises: Bool { kind == .assignment || kind == .handout }

  /// Whether it is a lab, or the handout of one.
  var isLab: Bool { kind == .lab || kind == .handout && exercises.contains { $0.stage != nil } }

  var variantCount: Int { max(1, variantSteps.count) }

  /// The variant for a seed. Seeds 1, 2, 3 and so on cycle through the variants in order.
  func variantNumber(forSeed seed: UInt64) -> Int {
    (Int(seed % UInt64(variantCount)) + variantCount - 1) % variantCount + 1
  }

  /// - Parameter number: the variant's number, from 1.
  func variant(_ number: Int) -> Lesson {
    var lesson = self
    if variantSteps.indices.contains(number - 1) { lesson.steps = variantSteps[number - 1] }
    return lesson
  }
}

/// One page of a lesson.
struct Step: Equatable, Sendable {
  var title: String
  var parts: [Part] = []

  enum Part: Equatable, Sendable {
    /// Lines of Markdown.
    case prose([String])
    case transcript(ConsoleBlock)
    /// Statements that run without being shown.
    case setup(ConsoleBlock)
    /// A view that is drawn after every later statement.
    case view(String, line: Int)
    /// The views that the screen shows from here on, each with its arguments.
    case panes([String], line: Int)
    case prediction(Prediction)
    case exercise(Exercise)

    var transcript: ConsoleBlock? { if case .transcript(let block) = self { block } else { nil } }
    var exercise: Exercise? { if case .exercise(let exercise) = self { exercise } else { nil } }
    var panes: [String]? { if case .panes(let views, _) = self { views } else { nil } }
  }

  /// Whether a pane or an animation appears at some point.
  var usesPanes: Bool {
    parts.contains { $0.transcript?.isPlayed == true || $0.panes?.isEmpty == false }
  }

  var exercises: [Exercise] { parts.compactMap(\.exercise) }
}

/// A test of a sentence that says what Loupe lacks.
struct Probe: Equatable, Sendable {
  /// Words from the sentence.
  var quotation: String
  /// The file with the sentence, relative to the lesson; nil for the lesson itself.
  var path: String?
  var checks: [Exercise.Check]
  var line: Int
}

/// A multiple-choice question that is asked before a statement runs.
struct Prediction: Equatable, Sendable {
  struct Choice: Equatable, Sendable {
    var text: String
    var reply: String
    var isRight: Bool
  }

  /// Choices have letters, because their texts are often numbers.
  static let letters = "abcdefgh"

  var question: String
  var line: Int
  var choices: [Choice] = []

  /// The choice that `b`, `B`, `b)`, `(b)`, `b) TEXT`, `TEXT` or the position `2` selects.
  func choice(for typed: String) -> Choice? {
    func key(_ text: String) -> String {
      text.lowercased().filter { !"`*.()".contains($0) }.collapsingWhitespace
    }
    let (typed, lettered) = (key(typed), Array(zip(Self.letters, choices)))
    guard !typed.isEmpty else { return nil }
    let bare = Self.bare(typed)
    let named =
      lettered.first { bare == String($0.0) }
      ?? lettered.first { [key($1.text), key("\($0) \($1.text)")].contains(typed) }
    guard named == nil, let number = Int(bare) else { return named?.1 }
    // `2` can also mean the choice "2 rows", so it selects a choice only if it has one meaning.
    let name = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight"]
      .dropFirst(max(0, number)).first
    let meanings = zip(1..., choices).filter { position, choice in
      let words = key(choice.text).split { !$0.isLetter && !$0.isNumber }.map(String.init)
      return position == number || words.contains(bare) || name != nil && words.first == name
    }
    return meanings.count == 1 ? meanings[0].1 : nil
  }

  /// A letter or a number without its punctuation.
  static func bare(_ typed: String) -> String {
    String(typed.trimming { $0.isWhitespace || "().;".contains($0) })
  }
}
