/** This is separate from `index.ts`, so that only the editor loads the YAML parser. */
export { editYaml, type YamlEdit, type YamlPath } from '../text/edit-yaml.ts';
