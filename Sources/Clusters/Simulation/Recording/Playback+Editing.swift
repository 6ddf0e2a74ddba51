import EngineAPI

extension Playback.Frame {
  /// The frame with each of its pictures in a panel of another title.
  package func titled(
    _ title: String, subject: String, _ edit: (inout Figure.Panel) -> Void = { _ in }
  ) -> Self {
    func titled(_ figure: Figure) -> Figure {
      var panel = Figure.Panel(title: "", subject: "", body: figure, claim: nil)
      if case .panel(let own) = figure, own.title == "cluster" { panel = own }
      (panel.title, panel.subject) = (title, subject)
      edit(&panel)
      return .panel(panel)
    }
    var frame = self
    (frame.figure, frame.motion) = (titled(figure), motion.map(titled))
    return frame
  }
}

extension Playback {
  /// The frames of a replayed schedule, and then its result.
  package init(replaying subject: String, _ frames: [Frame], result: Figure) {
    let steps = frames.map { $0.titled("replay", subject: subject) }
    self.init("replay \(subject)", frames: steps + [Frame("The checkers' result.", result)])
  }
}

extension Array {
  /// At most `limit` evenly spaced elements, which include the last one.
  package func thinned(to limit: Int) -> Self {
    count <= limit ? self : (0..<limit).map { self[($0 + 1) * count / limit - 1] }
  }
}
