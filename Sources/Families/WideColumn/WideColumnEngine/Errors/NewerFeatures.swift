/// Recognizes the CQL of later Cassandra versions that Loupe refuses, for an error's hint.
enum NewerFeatures {
  static func hint(_ feature: String, since version: String) -> String {
    "\(feature) needs Cassandra \(version). Loupe follows Cassandra 4.0 and does not implement it."
  }

  static func hint(function name: String) -> String? {
    let isNewer = functions.split(whereSeparator: \.isWhitespace).contains(name[...])
    return isNewer ? hint("The function \(name)", since: "5.0") : nil
  }

  private static let functions = """
    abs exp log log10 round collection_avg collection_count collection_max collection_min
    collection_sum map_keys map_values mask_default mask_hash mask_inner mask_null mask_outer
    mask_replace maxwritetime
    """
}

extension CQLParser {
  /// The hint for a syntax error at a word that a later version accepts there.
  var newerSyntaxHint: String? {
    func word(_ index: Int) -> String {
      tokens.indices.contains(index) ? string(of: tokens[index]).uppercased() : ""
    }
    let (first, next) = (word(0), word(position + 1))
    let earlier = (0..<position).map(word)
    let isDefinition = first == "CREATE" || first == "ALTER"
    let later = "6.0 or later"
    let feature: (name: String, version: String)? =
      switch word(position) {
      case "MASKED" where isDefinition, "DROP" where next == "MASKED": ("Data masking", "5.0")
      case "ADD" where next == "IDENTITY", "IDENTITY" where first == "DROP": ("IDENTITY", "5.0")
      case "CONTAINS" where earlier.contains("IF") && earlier.last != "]":
        ("CONTAINS in a condition", "4.1")
      case "(" where earlier.contains("GROUP"): ("GROUP BY on a function", "4.1")
      case "BETWEEN" where earlier.contains("WHERE"): ("BETWEEN", later)
      case "NOT" where next == "IN" || next == "CONTAINS": ("NOT \(next)", later)
      case "LIKE" where first == "CREATE": ("CREATE TABLE … LIKE", later)
      case "CHECK" where isDefinition: ("A CHECK constraint", later)
      case "TRANSACTION" where first == "BEGIN": ("BEGIN TRANSACTION", later)
      default: nil
      }
    if position == 0, first.hasPrefix("SSTABLE") {
      return "Loupe has none of Cassandra's SSTable tools. `\\view cql.sstable FILE` shows a file."
    }
    return feature.map { NewerFeatures.hint($0.name, since: $0.version) }
  }
}
