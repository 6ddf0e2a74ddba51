import Rendering

extension Renderer {
  /// Renders as a terminal without colors does, but never truncates a result: a test that compares
  /// truncated text does not check the hidden values. Views keep their fixed maximum width.
  public static func unlimited() -> Renderer { terminal(width: Int(Int32.max)) }

  static func terminal(width: Int) -> Renderer {
    Renderer(Presentation(format: .aligned, isTerminal: true, width: width))
  }
}
