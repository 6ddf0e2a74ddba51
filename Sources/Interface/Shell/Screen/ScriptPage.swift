import EngineAPI
import Rendering
import Simulation
import Topologies
import Workbench

/// `--html`: takes the screen after each line of a script, and while its clusters move.
public final class ScriptPage {
  public static let standardSize = Area(rows: 38, columns: 120)
  private static let phoneSize = Area(rows: 46, columns: 50)
  private static let stepCountMax = 500
  /// The frames of motion for a command, for a statement, and for the whole page.
  private static let motionCountMax = (command: 48, statement: 10, page: 1200)

  /// The pictures of one cluster during the running line.
  private final class Film {
    let slot: PaneSlot
    let camera: ClusterCamera
    var views: [ClusterViewModel] = []

    init(_ slot: PaneSlot, _ engine: ClusterEngine) {
      self.slot = slot
      camera = ClusterCamera(engine)
      camera.develop = { [unowned self] in views.append($0.view) }
    }
  }

  private let screen: Screen
  private let sizes: [Area]
  private var page = WebPage()
  private var films: [Film] = []
  private var motionCount = 0
  /// The running line; nil before the first.
  private var line: String?
  /// A caption stays until the next comment.
  private var caption = ""
  private var comments: [String] = []

  /// - Parameter screen: from ``Screen/forPicture(of:rows:columns:)``.
  public init(_ screen: Screen) {
    self.screen = screen
    sizes = [screen.size, Self.phoneSize]
    let (console, echo) = (screen.console, screen.console.hooks.echo)
    console.showDefaultPanes()
    console.hooks.echo = { [weak self] text, label in
      self?.endStep()
      echo?(text, label)
      self?.beginStep(text.trimmed, label: label)
    }
    console.observers.append(
      EventHandler { [weak self] event in
        if case .comment(let text) = event { self?.comments.append(text) }
        if case .verdict(let text) = event { self?.page.append(verdict: text) }
      })
  }

  private var isFull: Bool { page.steps.count > Self.stepCountMax }

  /// Writes the page of the script that the console has run.
  public func save(to path: String) throws(EngineError) {
    let console = screen.console
    screen.leaveSplit()
    try checkLength()
    let script = try console.sittingLog.script(as: .script, at: console).0
    try console.files.save(
      try html(named: path, title: console.sittingLog.firstComment, script: script), to: path)
  }

  /// - Parameter title: nil to use the file's name.
  func html(named path: String, title: String?, script: String) throws(EngineError) -> String {
    // A comment at the end concludes the last step.
    if !comments.isEmpty { caption = comments.joined(separator: " ") }
    endStep()
    try checkLength()
    guard !page.steps.isEmpty else { throw .usage("the script has nothing to show on a page") }
    let name = path.split(separator: "/").last?.split(separator: ".").dropLast() ?? []
    return page.html(title: title ?? name.joined(separator: "."), script: script)
  }

  private func checkLength() throws(EngineError) {
    guard isFull else { return }
    throw .usage(
      "a page has at most \(Self.stepCountMax) steps",
      hint: "Move the setup to a file of its own. `\\run FILE` is one step.")
  }

  private func beginStep(_ text: String, label: String?) {
    let console = screen.console
    let prompt = label.map { $0 + "> " } ?? console.prompt
    line = prompt + (screen.transcript.hidesTypedLine ? PasswordText.placeholder : text)
    if !comments.isEmpty { caption = exchange(&comments, with: []).joined(separator: " ") }
    guard !isFull, motionCount < Self.motionCountMax.page else { return }
    films = screen.slots.compactMap { slot in
      let workbench = slot.side?.workbench ?? console.workbench
      guard slot.view?.topic == "\(workbench.current.family?.name ?? "").cluster",
        let engine = workbench.engines.currentEngine as? ClusterEngine
      else { return nil }
      return Film(slot, engine)
    }
  }

  private func endStep() {
    let films = exchange(&films, with: [])
    guard let line = line.take(), !isFull else { return }
    let player = screen.console.player
    guard let (playback, _) = player.playback else {
      let limits = Self.motionCountMax
      let times = Set(films.flatMap(\.views).map(\.time)).sorted()
        .thinned(to: line.contains("> \\") ? limits.command : limits.statement)
      motionCount += times.count
      let motion = inEachSize { times.map { draw(films, at: $0) } }
      let frames = zip(motion, inEachSize { [screen.picture(rows: screen.size.rows)] }).map(+)
      return page.append(line: line, caption: caption, frames: frames)
    }
    for (index, scene) in playback.frames.enumerated() where !isFull {
      player.show(frame: index, isAnimated: false)
      let motion = Array(scene.motion.indices).thinned(to: Self.motionCountMax.statement * 2)
      let frames = inEachSize {
        (motion.map(Optional.some) + [nil]).map {
          player.motionIndex = $0
          return screen.picture(rows: screen.size.rows)
        }
      }
      page.append(
        line: line, caption: index == 0 && !caption.isEmpty ? caption : scene.caption,
        frames: frames)
    }
    player.unloadPlayback()
  }

  private func inEachSize(_ draw: () -> [Canvas]) -> [[Canvas]] {
    defer { screen.resize(rows: sizes[0].rows, columns: sizes[0].columns) }
    return sizes.map { size in
      screen.resize(rows: size.rows, columns: size.columns)
      // The last row names keys, which do nothing on a page.
      return draw().map { screen.isOpen ? Canvas(rows: 0..<size.rows - 1, of: $0) : $0 }
    }
  }

  private func draw(_ films: [Film], at time: Tick) -> Canvas {
    for film in films {
      guard let figure = film.views.last(where: { $0.time <= time })?.figure() else { continue }
      film.slot.pane.update(film.slot.titled(figure), title: "", startsStep: false)
    }
    screen.playing.clock.text = "t=\(Ticks.clockText(time))  \("▶ playing", .good)"
    screen.frame.isHeld = true
    screen.scrollback.privateLinesNote = Screen.privateLinesNote
    defer { screen.scrollback.privateLinesNote = nil }
    return screen.draw(nil)
  }
}
