import EngineAPI

/// `\why` of a command that CLIENT PAUSE has suspended.
struct PauseViewModel: ViewModel {
  var command: String
  var isWritesOnly: Bool
  var remainingMilliseconds: Int64

  init(_ wait: Wait, _ engine: KeyValueEngine) {
    let now = engine.environment.time.nowMilliseconds
    command = QuotedBytes.plain(wait.words[0]).uppercased()
    isWritesOnly = engine.pause?.isWritesOnly ?? false
    remainingMilliseconds = max(0, (engine.pause?.end ?? now) - now)
  }

  var claim: Claim? { Claim(conclusion, .observation) }

  private var conclusion: String {
    "the command will run when the pause ends in "
      + "\(ExpiryViewModel.duration(remainingMilliseconds)), or after CLIENT UNPAUSE"
  }

  func figure() -> Figure {
    let paused = isWritesOnly ? "writes" : "reads and writes"
    let steps = ["has not run yet, because CLIENT PAUSE suspended \(paused)", "so: \(conclusion)"]
    return .tree(FigureTree(command, children: steps.map { FigureTree($0) }))
  }
}
