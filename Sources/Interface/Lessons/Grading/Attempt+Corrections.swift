import EngineAPI

/// Finds a corrected answer in an attempt that fails as a whole.
///
///     typed      CREATE a   CREATE b (wrong)   CREATE b   INSERT
///     readings                                 ────────   ──────    a new answer
///                ────────                      ────────   ──────    an answer, partly retyped
///
/// Invariants:
/// 1. A reading runs from the exercise's start, so one that passes would also pass after `reset`.
/// 2. It includes the last entry, and keeps the order of the entries. Only an entry that has failed
///    can move, to the position of the one that it replaces.
/// 3. It takes no change out of its transaction, unless a mistake was reported there.
/// 4. It does not start in the middle of a known wrong answer that the learner has just given.
/// 5. It leaves out a change only after feedback, if a later statement of its kind replaces it, or
///    if another right answer begins with it.
extension Attempt {
  /// Entries by their indexes. The correction starts at `restart`, which is one of them.
  private struct Reading {
    var indexes: [Int]
    var restart: Int
  }

  /// Each reading runs all checks, so only the likeliest are tried after every statement.
  private static let readingCountMax = (unlikely: 2, unasked: 8, requested: 32)

  /// Whether the last entry is likely to have brought some reading closer to the goal. Another one
  /// still can: a mistake may have left an `INSERT` nothing to insert.
  private var isLastEntryAnswer: Bool {
    guard let last = entries.last else { return false }
    return last.isChange || last.output.hasFailed || exercise.judgesOutput
      || !mistakes.isEmpty && !exercise.isQuiet
  }

  enum Correction {
    case accepted([[Input]])
    /// The answer would pass without this change, which the learner has not taken back.
    case spoiled(by: Input)
  }

  /// The likeliest reading that passes.
  func correction(isRequested: Bool) throws(EngineError) -> Correction? {
    let counts = Self.readingCountMax
    let limit =
      isRequested ? counts.requested : isLastEntryAnswer ? counts.unasked : counts.unlikely
    var spoiler: Input?
    for reading in readings(isRequested: isRequested).prefix(limit) {
      let dropped = firstUnexcusedChange(missingFrom: reading)
      guard dropped == nil || spoiler == nil, try keepsTransaction(reading) else { continue }
      let answer = answer(at: reading.indexes)
      guard try judge.replay(answer).verdict == .passed else { continue }
      if let dropped {
        spoiler = entries[dropped].statements.first { !$0.isIdle }?.input
        continue
      }
      let kept = answer.flatMap(\.statements).withoutUndone
      let lean =
        answer.dropLast().filter { !$0.isIdle && $0.statements.allSatisfy(kept.contains) }
        + answer.suffix(1)
      if lean.count < answer.count, try judge.replay(lean).verdict == .passed {
        return .accepted(lean.map(\.inputs))
      }
      return .accepted(answer.map(\.inputs))
    }
    return spoiler.map(Correction.spoiled)
  }

  /// Invariant 5.
  private func firstUnexcusedChange(missingFrom reading: Reading) -> Int? {
    let undo = entries.lastIndex { $0.statements.contains(where: \.input.goesBack) }
    let excusedEnd = (([undo, lastFeedback] + mistakes).compactMap(\.self).max() ?? -1) + 1
    return entries.indices.dropFirst(excusedEnd).first { index in
      entries[index].isChange && !entries[index].isIdle && !reading.indexes.contains(index)
        && !entries[index].isInTransaction
        && !judge.startsRightAnswer(entries[...index].flatMap(\.statements))
        && !reading.indexes.contains { $0 > index && entries[$0].verb == entries[index].verb }
    }
  }

  /// The wrong answer in which the last entry replaces an earlier one of its kind, if it gets
  /// further than the whole attempt. A second `CREATE TABLE` does, because it no longer fails.
  func replacement(beating whole: Judge.Result) throws(EngineError)
    -> (statements: [TypedStatement], verdict: Verdict)?
  {
    guard let last = entries.last, last.isChange || last.output.hasFailed, !last.isInTransaction,
      !exercise.judgesOutput,
      let end = entries.dropLast().lastIndex(where: { $0.isChange && $0.verb == last.verb }),
      !entries[end].isInTransaction
    else { return nil }
    let answer = answer(at: Array(0..<end) + [entries.count - 1])
    let result = try judge.replay(answer)
    let isFurther =
      result.metCount > whole.metCount || whole.hasFailed && result.metCount == whole.metCount
    guard isFurther, !result.hasFailed, result.verdict != .passed else { return nil }
    return (answer.flatMap(\.statements), result.verdict)
  }

  /// The entries that matter for a replay. One without an effect matters only as an observation,
  /// and then only the last time that it was typed.
  func answer(at indexes: some Sequence<Int>) -> [TypedEntry] {
    let all = indexes.map { entries[$0] }
    return all.indices.filter { index in
      let entry = all[index]
      return entry.statements.isEmpty || !entry.statements.allSatisfy(\.input.hasNoEffect)
        || !exercise.observations.isEmpty && !all[(index + 1)...].contains { $0.text == entry.text }
    }.map { all[$0] }
  }

  /// From the likeliest to the least likely.
  private func readings(isRequested: Bool) -> [Reading] {
    guard let last = entries.indices.last else { return [] }
    let changes = entries.indices.dropLast().filter { entries[$0].isChange }
    // A query that fails can have waited while the cluster changed.
    let hasFailure = entries.dropLast().contains(where: \.output.hasFailed)
    guard exercise.queries.isEmpty || !changes.isEmpty || hasFailure else { return [] }
    func reading(from restart: Int, after end: Int = 0) -> Reading {
      Reading(indexes: Array(0..<end) + (restart...last), restart: restart)
    }
    // Pairs of an earlier change, and a later statement of its kind that may have replaced it.
    let pairs = entries.indices.suffix(Self.readingCountMax.requested).reversed().flatMap { later in
      let mayReplace = entries[later].isChange || entries[later].output.hasFailed
      return changes.reversed().filter {
        mayReplace && $0 < later && entries[$0].verb == entries[later].verb
      }.map { (earlier: $0, later: later) }
    }
    let retyped = pairs.filter { entries[$0.earlier].text == entries[$0.later].text }
    // A session that waits refuses every statement of the new answer.
    var all = entries.indices.reversed().prefix { entries[$0].isRefused }.map { reading(from: $0) }
    all += mistakes.reversed().filter { $0 < last }.prefix(2).map { reading(from: $0 + 1) }
    all += retyped.reversed().prefix(2).map { reading(from: $0.later, after: $0.earlier) }
    // A new answer usually begins as the first one did.
    all += pairs.filter { $0.earlier == changes.first }.prefix(3).map { reading(from: $0.later) }
    all += changes.suffix(2).reversed().map { reading(from: $0 + 1) }
    for (earlier, later) in pairs where later == last {
      let (before, between) = (Array(0..<earlier), Array(earlier + 1..<last))
      let rest = entries[last].output.hasFailed ? [last] + between : between + [last]
      all += [Reading(indexes: before + rest, restart: last), reading(from: last, after: earlier)]
    }
    // A statement can do harm without changing data, for example by ending a session.
    all += [changes.first ?? last, last].map { reading(from: $0) }
    all += changes.reversed().map { reading(from: $0 + 1) }
    all += pairs.map { reading(from: $0.later, after: $0.earlier) }
    if isRequested { all += entries.indices.reversed().map { reading(from: $0) } }
    // `\undo` after a mistake is meant for the mistake, and not for the lesson's setup.
    let mayGoBack = exercise.solution.inputs.contains(where: \.goesBack)
    var seen: Set<[Int]> = [Array(entries.indices)]
    return all.filter { reading in
      let opening = entries[reading.restart...].first(where: \.isChange)
      return (mayGoBack || opening?.statements.first?.input.goesBack != true)
        && !wrongAnswer.dropFirst().contains(reading.restart)
        && seen.insert(reading.indexes).inserted
    }
  }

  /// Invariant 3. Otherwise `BEGIN`, a right statement and `ROLLBACK` would pass.
  private func keepsTransaction(_ reading: Reading) throws(EngineError) -> Bool {
    // An entry that only changes the prompt is in no transaction.
    let first = entries[reading.restart...].firstIndex { !$0.isInspection } ?? reading.restart
    guard entries[first].isInTransaction,
      !mistakes.contains(where: (reading.restart - 1..<first).contains),
      exercise.queries.isEmpty
    else { return true }
    let copy = try judge.start.copied()
    for entry in answer(at: reading.indexes.prefix { $0 != first }) {
      _ = copy.enter(entry.inputs)
    }
    return copy.enter(entries[first].inputs).isInTransaction
  }
}

extension TypedEntry {
  fileprivate var verb: String? { statements.first?.input.verb }

  fileprivate var text: [String] { statements.map(\.input.canonicalText) }
}
