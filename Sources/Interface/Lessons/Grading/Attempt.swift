import EngineAPI

/// A learner's work on one exercise, and the feedback that it gets after each entry.
struct Attempt {
  enum Review: Equatable {
    case passed
    /// These inputs pass when they run from the start of the exercise.
    case corrected([[Input]])
    /// - Parameter reply: advice for this particular mistake.
    case notYet(Verdict, reply: String?)
    /// The exercise is unsolved, and there is nothing new to say.
    case unchanged
  }

  private static let replacementNote =
    "Loupe judged this statement in place of your earlier one, which `reset` would undo."

  let judge: Judge
  private(set) var entries: [TypedEntry] = []
  /// The indexes of the entries after which a mistake was reported.
  private(set) var mistakes: [Int] = []
  /// The entries of a known wrong answer, until the learner makes another change.
  private(set) var wrongAnswer = 0..<0
  /// The first unmet goal; nil before the first statement.
  private(set) var goal: Verdict?
  /// The index of the last entry that got a "Not yet".
  private(set) var lastFeedback: Int?
  /// The last verdict that was shown, and whether that was after a mere look.
  private var lastReported: (verdict: Verdict, wasIdle: Bool)?
  /// The last reply that was chosen by the state of the data, which outlasts an entry.
  private var lastGuess: String?
  var hintCount = 0
  /// Whether the learner has pressed Enter and was reminded that the exercise is unsolved.
  var isReminded = false

  init(judge: Judge, hintCount: Int = 0) { (self.judge, self.hintCount) = (judge, hintCount) }

  var exercise: Exercise { judge.exercise }
  var statements: [TypedStatement] { entries.flatMap(\.statements) }

  mutating func append(_ entry: TypedEntry) {
    entries.append(entry)
    isReminded = false
    if entry.isChange { wrongAnswer = 0..<0 }
  }

  /// Adds to the output of a session's last statement, which has waited.
  mutating func addLateOutput(_ lines: [String], in label: String) {
    for index in entries.indices.reversed() {
      let last = entries[index].statements.lastIndex {
        !$0.input.isCommand && $0.input.address?.label == label
      }
      if let last { return entries[index].statements[last].output += lines }
    }
  }

  /// Notes that the last entry ended a wrong answer.
  mutating func markMistake() {
    // A wrong query leaves nothing behind.
    guard exercise.queries.isEmpty || entries.contains(where: \.isChange) else { return }
    if mistakes.last != entries.count - 1 { mistakes.append(entries.count - 1) }
  }

  /// Judges the attempt after an entry, or because the learner has asked.
  mutating func review(leaving stage: LessonSandbox, isRequested: Bool) throws(EngineError)
    -> Review
  {
    let whole = try judge.result(of: statements, leaving: stage)
    guard whole.verdict != .passed else { return .passed }
    // Looking at a view or a help page is not an answer.
    guard isRequested || entries.last?.isInspection == false else { return .unchanged }
    let review = try review(failing: whole, leaving: stage, isRequested: isRequested)
    if case .notYet(let verdict, _) = review {
      lastFeedback = entries.count - 1
      lastReported = (verdict, entries.last?.isIdle == true)
    }
    return review
  }

  private mutating func review(
    failing whole: Judge.Result, leaving stage: LessonSandbox, isRequested: Bool
  ) throws(EngineError) -> Review {
    // The latest answer begins after the last mistake.
    let start = mistakes.last { $0 < entries.count - 1 }.map { $0 + 1 } ?? 0
    let latest = entries[start...].flatMap(\.statements)
    let isStale = judge.prohibition(in: entries[..<start].flatMap(\.statements)) != nil
    let isNewFailure =
      whole.verdict.isFailure && !isStale && whole.verdict.reason != lastReported?.verdict.reason
    let mayBeRight = try !hasWrongRead(from: start, leaving: stage)
    let isRightSoFar = mayBeRight && judge.startsRightAnswer(statements)
    // In an investigation, a right first step is not blamed on an earlier try.
    let isFirstStep =
      exercise.isQuiet && entries.last?.output.hasFailed == false
      && judge.startsRightAnswer(entries.last?.statements ?? [])
    let isOnTrack =
      isRightSoFar
      || mayBeRight && !isNewFailure && (isFirstStep || judge.startsRightAnswer(latest))
    let isPending = whole.verdict.isPending
    var reply =
      isOnTrack && !isRequested ? nil : judge.reply(toStatementsOf: latest, isPending: isPending)
    // The checks cannot see the effect of an open transaction.
    let mayGuess = (isRequested || !isOnTrack) && !isPending && judge.prohibition(in: latest) == nil
    let guess = try reply == nil && mayGuess ? guess(from: start, leaving: stage) : nil
    if reply != nil || guess?.hasSameSteps == true { wrongAnswer = start..<entries.count }
    switch try isRightSoFar ? nil : correction(isRequested: isRequested) {
    case .accepted(let inputs)?: return .corrected(inputs)
    case .spoiled(let input)? where reply == nil && guess == nil:
      reply = "Your answer would pass without `\(input.text.collapsingWhitespace)`. \(Judge.retry)"
    default: break
    }
    if !isOnTrack, reply == nil || start > 0, guess?.hasSameSteps != true || start > 0,
      let (answer, verdict) = try replacement(beating: whole)
    {
      goal = verdict
      let known = judge.reply(toStatementsOf: answer).map { " \($0)" } ?? ""
      if !known.isEmpty { markMistake() }
      return .notYet(verdict, reply: Self.replacementNote + known)
    }
    var verdict = whole.verdict
    if start > 0 {
      // The earlier mistake has been reported, and must not hide the state of the new answer.
      let fresh = try judge.replay(answer(at: start..<entries.count)).verdict
      if fresh != .passed, isStale || isOnTrack || reply != nil || fresh.isFailure {
        verdict = fresh
      }
    }
    goal = verdict
    guard isRequested || !isOnTrack else { return .unchanged }
    // The state outlasts an entry, but each query is a new answer.
    let isAboutLast = entries.last?.isIdle == false || mistakes.isEmpty
    let isNewGuess =
      isRequested || guess?.text != lastGuess && isAboutLast || !exercise.queries.isEmpty
    lastGuess = reply ?? guess?.text
    if reply == nil, isNewGuess { reply = guess.map { "A likely cause: \($0.text)" } }
    guard isRequested || reply != nil || isNews(verdict) else { return .unchanged }
    if reply != nil || verdict.isFailure { markMistake() }
    return .notYet(verdict, reply: reply)
  }

  /// Whether a right beginning is a known mistake because of a statement that changes nothing, as a
  /// `WAIT` for too few replicas is.
  private func hasWrongRead(from start: Int, leaving stage: LessonSandbox) throws(EngineError)
    -> Bool
  {
    let latest = entries[start...].flatMap(\.statements)
    guard latest.contains(where: \.isIdle), judge.startsRightAnswer(latest) else { return false }
    if let wrong = judge.wrongAnswer(withStatementsOf: latest) {
      return !judge.startsRightAnswer(wrong.inputs.map { TypedStatement(input: $0) })
    }
    guard latest.last?.isIdle == true else { return false }
    return try guess(from: start, leaving: stage)?.hasSameSteps == true
  }

  /// The known mistake with the effect of the whole attempt, or of the latest answer alone.
  private func guess(from start: Int, leaving stage: LessonSandbox) throws(EngineError)
    -> (text: String, hasSameSteps: Bool)?
  {
    let whole = try judge.reply(toEffectOf: statements, leaving: stage)
    guard whole?.hasSameSteps != true, start > 0, entries.last?.isIdle == false,
      !exercise.wrongAnswers.isEmpty
    else { return whole }
    let (copy, latest) = (try judge.start.copied(), answer(at: start..<entries.count))
    let typed = latest.flatMap { copy.enter($0.inputs).statements }
    // The replay lacks the earlier statements, so its state alone proves little.
    guard typed.count(where: \.hasFailed) <= latest.flatMap(\.statements).count(where: \.hasFailed),
      let found = try judge.reply(toEffectOf: typed, leaving: copy), found.hasSameSteps
    else { return whole }
    return found
  }

  private func isNews(_ verdict: Verdict) -> Bool {
    guard let last = entries.last else { return false }
    // What a look was told does not silence the verdict on an answer.
    let known = lastReported?.wasIdle == true && !last.isIdle ? nil : lastReported?.verdict
    let isNew = !exercise.queries.isEmpty || verdict.reason != known?.reason
    switch verdict {
    case .passed, .pending: return false
    case .failed: return isNew
    case .unmet:
      // An error is its own feedback.
      guard !exercise.isQuiet, !last.output.hasFailed else { return false }
      return exercise.judgesOutput ? isNew : last.isChange && verdict != known
    }
  }
}
