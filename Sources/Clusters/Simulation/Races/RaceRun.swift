/// Chooses the actor of each step in one run of a race.
///
/// The caller waits until every actor is ready, blocked or finished, calls ``choose(from:)``, and
/// lets that actor take one step. The run follows its schedule. After the schedule ends, an actor
/// continues for as long as it is ready, and then the next one in cyclic order takes over.
public struct RaceRun: Sendable {
  struct Choice: Sendable {
    var actorIndex: Int
    var ready: [Int]
  }

  /// The number of times that an actor was interrupted although it could have continued.
  public private(set) var forcedSwitchCount = 0
  /// Whether the schedule asked for an actor that was not ready. That turn was skipped.
  public private(set) var hasDiverged = false
  private(set) var choices: [Choice] = []
  /// The number of leading choices that the schedule made.
  private(set) var scheduledCount = 0
  private var turns: ArraySlice<RaceSchedule.Turn>
  private var stepsInTurn = 0

  public init(following schedule: RaceSchedule = RaceSchedule()) { turns = schedule.turns[...] }

  /// The actor of each step so far.
  public var steps: [Int] { choices.map(\.actorIndex) }

  /// The schedule that repeats this run. Only a turn that ends in a forced switch has a count.
  public var schedule: RaceSchedule {
    var schedule = RaceSchedule()
    for (index, choice) in choices.enumerated() {
      schedule.append(choice.actorIndex)
      if index + 1 == choices.count || !canContinue(at: index + 1) {
        schedule.turns[schedule.turns.count - 1].stepCount = nil
      }
    }
    return schedule
  }

  /// - Parameter ready: the actors that can take a step, in ascending order. To make a polling
  ///   actor yield, omit it while another actor is ready.
  /// - Returns: the actor that takes the next step, or nil if none is ready.
  public mutating func choose(from ready: [Int]) -> Int? {
    guard let first = ready.first else { return nil }
    let (previous, scheduled) = (choices.last?.actorIndex ?? first, nextScheduled(from: ready))
    let chosen = scheduled ?? ready.first { $0 >= previous } ?? first
    choices.append(Choice(actorIndex: chosen, ready: ready))
    if scheduled != nil { scheduledCount = choices.count }
    if chosen != previous, canContinue(at: choices.count - 1) { forcedSwitchCount += 1 }
    return chosen
  }

  /// Whether the actor of the previous step was ready to take this step too.
  func canContinue(at step: Int) -> Bool {
    step > 0 && choices[step].ready.contains(choices[step - 1].actorIndex)
  }

  private mutating func nextScheduled(from ready: [Int]) -> Int? {
    while let turn = turns.first {
      if stepsInTurn < turn.stepCount ?? .max, ready.contains(turn.actorIndex) {
        stepsInTurn += 1
        return turn.actorIndex
      }
      if stepsInTurn < turn.stepCount ?? 1 { hasDiverged = true }
      (turns, stepsInTurn) = (turns.dropFirst(), 0)
    }
    return nil
  }
}
