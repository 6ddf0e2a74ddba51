/// A run-time parameter: its type, its default, and the context in which it can be changed.
///
/// **Source:** PostgreSQL 15, manual, "Server Configuration".
struct SettingDefinition: Sendable {
  /// When the setting can be changed (`pg_settings.context`).
  enum Context: String {
    case `internal`, postmaster, sighup, superuser, user
  }

  enum Kind {
    case bool, string
    case number(NumericSetting)
    case choice([String])
  }

  /// The name as SHOW prints it. Lookups use the lowercase form.
  let name: String
  let category: String
  /// The default value as SHOW prints it.
  let defaultValue: String
  /// These fields of ``table`` are parsed on use, because most settings are never changed.
  private let flags: Substring
  private let type: Substring

  /// All settings, by lowercase name.
  static let all: [String: SettingDefinition] = {
    var all: [String: SettingDefinition] = [:]
    var category = ""
    for line in table.utf8.split(separator: UInt8(ascii: "\n")) {
      let fields = line.split(separator: UInt8(ascii: "|"), omittingEmptySubsequences: false)
      guard fields.count == 4 else {
        category = String(Substring(line.dropFirst()))
        continue
      }
      let name = String(Substring(fields[0]))
      all[name.lowercased()] = SettingDefinition(
        name: name, category: category, defaultValue: String(Substring(fields[3])),
        flags: Substring(fields[1]), type: Substring(fields[2]))
    }
    return all
  }()

  /// The settings that SHOW ALL and pg_settings list, in order.
  static var listed: [SettingDefinition] {
    all.sorted { $0.key < $1.key }.map(\.value).filter { !$0.has("hidden") }
  }

  var key: String { name.lowercased() }

  var context: Context { Context(rawValue: String(flags.prefix { $0 != " " })) ?? .internal }

  /// Whether only the default is accepted.
  var isFixed: Bool { has("fixed") }

  private func has(_ flag: Substring) -> Bool { flags.split(separator: " ").contains(flag) }

  /// The value of `pg_settings.vartype`.
  var typeName: String { String(type.prefix { $0 != " " }) }

  var kind: Kind {
    let details = type.drop { $0 != " " }.dropFirst()
    switch typeName {
    case "bool": return .bool
    case "string": return .string
    case "enum": return .choice(details.split(separator: ",").map(String.init))
    default:
      let words = details.split(separator: " ")
      let isInteger = typeName == "integer"
      let maximum = Double(words[1]) ?? (isInteger ? Double(Int32.max) : .greatestFiniteMagnitude)
      return .number(
        NumericSetting(
          range: (Double(words[0]) ?? 0)...maximum,
          unit: words.dropFirst(2).first.flatMap { NumericSetting.Unit(rawValue: String($0)) },
          isInteger: isInteger))
    }
  }

  var number: NumericSetting? { if case .number(let number) = kind { number } else { nil } }
}
