import EngineAPI

package let searchNames = FamilyNames(
  "search", aliases: ["elasticsearch", "elastic", "es", "opensearch"],
  fileExtensions: ["http", "es"], schemes: ["http", "https"])
