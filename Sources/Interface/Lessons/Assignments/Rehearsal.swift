import EngineAPI
import Rendering
import Shell
import Workbench

/// Plays a handout as a student would, and types the teacher's solutions at its prompts.
enum Rehearsal {
  /// - Parameter assignment: the variant of the teacher's copy that the seed selects.
  static func handIn(
    for handout: Lesson, solving assignment: Lesson, seed: UInt64,
    with configuration: SandboxConfiguration
  ) throws(EngineError) -> HandIn {
    var handIn = HandIn(assignment: handout.name, seed: seed)
    let player = try LessonPlayer(
      handout, with: configuration,
      on: Page(TextBuffer(), width: configuration.presentation.width, rowsMax: nil),
      progress: .init(variant: handout.variantNumber(forSeed: seed)))
    player.submit = { change in
      change(&handIn)
      return ""
    }
    var played: Set<Int> = []
    while !player.isOver {
      try configuration.budget.checkLimits()
      guard case .exercise(let attempt) = player.stop else {
        try player.receive("")
        continue
      }
      let number = attempt.exercise.number
      guard played.insert(number).inserted else {
        throw .usage("exercise \(number): a student cannot submit the solution")
      }
      var prompt: Input.Address?
      for input in assignment.exercises[number - 1].solution.inputs {
        // The handout must have chosen the first prompt.
        if let address = input.address,
          exchange(&prompt, with: address).map({ $0 != address }) == true
            || address.session != nil
        {
          try player.sandbox.go(to: input)
        }
        try player.receive(input.text)
      }
      try player.receive("submit")
    }
    return handIn
  }
}
