/// An engine's description of a drawing, as shapes rather than characters. Renderers switch over
/// all cases.
public indirect enum Figure: Equatable, Sendable {
  /// A view's frame: a title line, a body and a conclusion.
  case panel(Panel)
  case table(FigureTable)
  case tree(FigureTree)
  case layers(LayeredTree)
  case lanes([Lane])
  case page(BytePage)
  case bars([Bar])
  /// Figures stacked vertically.
  case stack([Figure])
  /// A line of plain text.
  case text(String)
  /// Labeled lines. The labels form a column, and the texts wrap beside them.
  case notes([FigureNote])
  /// Left to right at their natural widths, or one under the other if they do not fit.
  case beside([Figure])
  /// Columns of equal width with a rule between them.
  case columns([Figure])
  /// Nodes on a circle.
  case circle(FigureRing)
  /// Nodes as boxes, with their links and messages.
  case cluster(FigureCluster)
  /// A column for each node, divided into sections.
  case grid(FigureGrid)

  /// How much of a figure a pane shows. The screen grants every pane's point before any context.
  public enum Worth: Comparable, CaseIterable, Sendable {
    /// What the last statement did, and the conclusion.
    case point
    /// What a reader needs to understand the point.
    case context
    case detail
  }

  /// One way to draw a view in a pane.
  public struct Form: Equatable, Sendable {
    public var worth: Worth
    /// A narrower pane cannot have this form.
    public var columnsMin: Int
    public var body: Figure

    public init(_ worth: Worth, columnsMin: Int = 0, _ body: Figure) {
      self.worth = worth
      self.columnsMin = columnsMin
      self.body = body
    }
  }

  /// A titled view.
  public struct Panel: Equatable, Sendable {
    /// The view's name without the family prefix, such as `wal`.
    public var title: String
    /// The object being shown, such as `kv:db0`.
    public var subject: String
    /// Statistics and status, shown at the right end of the title line.
    public var facts: [String]
    public var body: Figure
    /// The conclusion drawn from the state, without the leading `so: `, such as `if the power fails
    /// now, T8 is lost`.
    public var consequence: String
    /// The keys that work while the view's pane has the focus.
    public var keys: [Key]
    /// Names of nodes, sessions or consumers. Each gets its color wherever it appears as a word.
    public var participants: [String]
    /// What a pane draws instead of the body, the smallest first. Without any, the pane derives
    /// them from the body.
    public var forms: [Form] = []

    /// Creates a panel.
    /// - Parameter claim: the view's conclusion; nil if the view only lists data.
    public init(
      title: String, subject: String, facts: [String] = [], body: Figure, claim: Claim?,
      keys: [Key] = [], participants: [String] = []
    ) {
      self.title = title
      self.subject = subject
      self.facts = facts
      self.body = body
      consequence = claim?.words ?? ""
      self.keys = keys
      self.participants = participants
    }
  }

  /// A key of a pane. Pressing it types a command or statement at the prompt.
  public struct Key: Equatable, Sendable {
    /// The placeholder in a command for the selected row's ``FigureTable/Row/item``.
    public static let selection = "{}"

    public var character: Character
    /// A word or two for the key line: `stop node`.
    public var label: String
    public var command: String
    /// The command is left at the prompt for the user to finish, instead of being run.
    public var isDraft: Bool

    public init(_ character: Character, _ label: String, _ command: String, isDraft: Bool = false) {
      self.character = character
      self.label = label
      self.command = command
      self.isDraft = isDraft
    }
  }

  /// The semantic style of a piece of text. Color only reinforces a symbol or a word, and never
  /// carries meaning alone.
  public enum Role: String, Sendable, CaseIterable {
    case plain, good, warning, bad, dim, accent
    case participant1, participant2, participant3, participant4, participant5, participant6

    /// The color of a node or session. It depends only on the name, so it is the same in every
    /// view: `n1`, `c1` and `A` have the first, and `n2`, `c2` and `B` the second. `main` has the
    /// last.
    public static func participant(_ name: String) -> Role {
      let roles: [Role] = [
        .participant1, .participant2, .participant3, .participant4, .participant5, .participant6,
      ]
      let digits = String(name.reversed().prefix { $0.isASCII && $0.isNumber }.prefix(6).reversed())
      let sum = name.utf8.reduce(0) { $0 + Int($1) }
      let number = Int(digits) ?? (name.count == 1 ? sum % 32 : sum + 5)
      return roles[(number + roles.count - 1) % roles.count]
    }
  }
}

/// A tree with labeled nodes.
public struct FigureTree: Equatable, Sendable {
  public var label: String
  public var role: Figure.Role
  public var children: [FigureTree]

  public init(_ label: String, role: Figure.Role = .plain, children: [FigureTree] = []) {
    self.label = label
    self.role = role
    self.children = children
  }
}

/// A section of a ring, with its ends given as fractions of a full turn.
public struct Arc: Equatable, Sendable {
  public var start: Double
  public var end: Double
  public var label: String
  public var role: Figure.Role

  public init(from start: Double, to end: Double, label: String, role: Figure.Role = .plain) {
    self.start = start
    self.end = end
    self.label = label
    self.role = role
  }
}

/// A byte range divided into labeled fields.
public struct BytePage: Equatable, Sendable {
  /// A run of bytes that encodes one value.
  public struct Field: Equatable, Sendable {
    public var offset: Int
    public var bytes: [UInt8]
    /// The field's name and decoded value, such as `crc32c 9A3F01C2`.
    public var meaning: String
    public var role: Figure.Role

    public init(at offset: Int, _ bytes: [UInt8], _ meaning: String, role: Figure.Role = .plain) {
      self.offset = offset
      self.bytes = bytes
      self.meaning = meaning
      self.role = role
    }
  }

  public var fields: [Field]

  public init(_ fields: [Field]) { self.fields = fields }
}

/// A labeled horizontal bar, filled to a fraction and followed by text.
public struct Bar: Equatable, Sendable {
  public var label: String
  /// The filled fraction of the bar, in `0 ... 1`.
  public var fraction: Double
  /// The fraction of the filled part that is drawn in a second style (not yet durable, in
  /// progress), in `0 ... 1`.
  public var secondFraction: Double
  public var text: String
  public var role: Figure.Role

  public init(
    _ label: String, fraction: Double, secondFraction: Double = 0, text: String,
    role: Figure.Role = .plain
  ) {
    self.label = label
    self.fraction = fraction
    self.secondFraction = secondFraction
    self.text = text
    self.role = role
  }
}
