import EngineAPI

/// Identifies the family view that shows a tree, and the statements that access the tree, so that
/// the view's claims can be tested.
public struct ViewTarget: Equatable, Sendable {
  /// The family prefix of the view names, such as `cql`.
  public var family: String
  /// The arguments that select this tree in a view.
  public var arguments: [String]
  /// A statement that reads the data shown in the view.
  public var read: String?
  /// The text before and after the value in a statement that writes one.
  public var write: [String]?

  public init(
    family: String, arguments: [String] = [], read: String? = nil, write: [String]? = nil
  ) {
    self.family = family
    self.arguments = arguments
    self.read = read
    self.write = write
  }

  /// The key bindings of the tree's views.
  public var keys: [Figure.Key] {
    func view(_ name: String) -> String {
      (["\\view \(family).\(name)"] + arguments).joined(separator: " ")
    }
    return [
      .init("f", "flush", "\\flush"), .init("c", "compact", "\\compact"),
      .init("F", "replay flush", view("flush")),
      .init("C", "replay compaction", view("compaction")),
    ]
  }

  /// An experiment step that checks a value in one of the tree's views.
  func inspect(_ value: String, of view: String, due: some CustomStringConvertible)
    -> Experiment.Step
  {
    .inspect(value, of: "\(family).\(view)", arguments, due: due)
  }
}

extension LSMTreeViewModel.MemtableState {
  /// A claim about when the memtable will be flushed. It is tested by writing a value that fills
  /// the memtable, and then a short one.
  public func claim(at target: ViewTarget, inspect: (Bool) -> Experiment.Step) -> Claim? {
    if let rows {
      let missing = counted(max(1, rows.countMax - rows.count), "more row")
      return Claim("the memtable will be flushed once it has \(missing)", .observation)
    }
    guard let write = target.write, write.count == 2 else { return nil }
    let statement = { (size: Int) in
      Experiment.Step.run(write[0] + String(repeating: "x", count: size) + write[1])
    }
    let left = sizeBytesMax - sizeBytes
    guard left > 0 else {
      return Claim(
        "the memtable is full: the next write will start a new one and flush this one",
        shownBy: [inspect(true), statement(1), inspect(false)])
    }
    return Claim(
      "the memtable will be flushed after another \(ByteText.size(left)) of writes",
      shownBy: [statement(left), inspect(true), statement(1), inspect(false)])
  }
}
