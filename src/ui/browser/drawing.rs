//! Copies what the page has drawn in SVG, with the styles that it has now, and saves it.
//!
//! The copy has plain shapes and attributes: programs for slides know no style sheets, no variables and no HTML in a picture.

use super::files::save_blob;
use super::{document, save_file, window};
use crate::base::escape_markup;
use crate::view::image_export::{BoundingBox, SvgFragment};
use crate::view::stage::geometry::format_coord;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Promise, encode_uri_component};
use web_sys::{
    CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement, HtmlImageElement,
    Node,
};
use yew::platform::spawn_local;

/// The styles of a shape, each with the value that need not be written.
const PAINT: [(&str, &str); 6] = [
    ("fill-opacity", "1"),
    ("stroke-width", "1"),
    ("stroke-opacity", "1"),
    ("stroke-dasharray", "none"),
    ("stroke-linecap", "butt"),
    ("stroke-linejoin", "miter"),
];
/// The same of a text.
const TYPE: [(&str, &str); 4] = [
    ("font-family", ""),
    ("font-size", ""),
    ("font-weight", "400"),
    ("text-anchor", "start"),
];
/// The attributes that say what a shape is.
const GEOMETRY: &str =
    "d points x y x1 y1 x2 y2 cx cy r rx ry width height dx dy id patternUnits patternTransform";

/// The longer side of a PNG has at least this many pixels, so that it is sharp on a projector.
const PNG_SIDE: f64 = 1_920.0;

/// Copies each element that a selector finds, without the parts that `left_out` finds.
pub fn drawings(selector: &str, left_out: &str) -> Vec<SvgFragment> {
    let Ok(all) = document().query_selector_all(selector) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<Element>().ok());
    all.filter_map(|root| drawing(&root, left_out)).collect()
}

fn drawing(root: &Element, left_out: &str) -> Option<SvgFragment> {
    let (edges, page) = (
        root.get_bounding_client_rect(),
        Style::of(&document().body()?.into())?,
    );
    let size = (
        f64::from(root.client_width()),
        f64::from(root.client_height()),
    );
    let mut copier = Copier {
        left_out,
        origin: (edges.left(), edges.top()),
        scale: edges.width() / size.0.max(1.0),
        used: None,
    };
    let content = copier.part(root)?;
    let used = copier.used?;
    Some(SvgFragment {
        content,
        size,
        used: BoundingBox {
            left: used.left.max(0.0),
            top: used.top.max(0.0),
            right: used.right.min(size.0),
            bottom: used.bottom.min(size.1),
        },
        ground: page.get("background-color"),
        ink: page.get("color"),
        face: page.get("font-family"),
    })
}

/// The styles that an element has now, also in the middle of an animation.
struct Style(CssStyleDeclaration);

impl Style {
    fn of(element: &Element) -> Option<Style> {
        window().get_computed_style(element).ok()?.map(Style)
    }

    fn get(&self, name: &str) -> String {
        self.0.get_property_value(name).unwrap_or_default()
    }

    /// The attributes for these styles.
    fn attributes(&self, names: &[(&str, &str)]) -> String {
        let each = names
            .iter()
            .map(|(name, usual)| match self.get(name).replace("px", "") {
                value if value == *usual || value.is_empty() => String::new(),
                value => attribute(name, &value),
            });
        each.collect()
    }

    /// The colour or the pattern of `fill` or `stroke`; `None` if nothing is painted.
    fn paint(&self, name: &str) -> Option<String> {
        let paint = self.get(name).replace('"', "");
        (paint != "none" && paint != "rgba(0, 0, 0, 0)").then_some(paint)
    }
}

fn attribute(name: &str, value: &str) -> String {
    format!(r#" {name}="{}""#, escape_markup(value))
}

/// Returns the markup of a text's content. A `<tspan>` keeps its font and colour, and a `<title>`, which is a tooltip, is left out.
fn text_markup(text: &Node) -> String {
    let children = std::iter::successors(text.first_child(), Node::next_sibling);
    let parts = children.map(|child| match child.dyn_ref::<Element>() {
        None => Some(escape_markup(&child.text_content()?)),
        Some(span) if span.local_name() == "title" => None,
        Some(span) => {
            let style = Style::of(span)?;
            let fill = attribute("fill", &style.paint("fill")?);
            let font = style.attributes(&TYPE[..3]);
            Some(format!("<tspan{font}{fill}>{}</tspan>", text_markup(span)))
        }
    });
    parts.flatten().collect()
}

struct Copier<'a> {
    left_out: &'a str,
    /// Where the copied element begins in the window, and how much larger than its size it is shown.
    origin: (f64, f64),
    scale: f64,
    used: Option<BoundingBox>,
}

impl Copier<'_> {
    /// Where an element is in the copy.
    fn area(&self, element: &Element) -> BoundingBox {
        let edges = element.get_bounding_client_rect();
        let (x, y) = (
            |x: f64| (x - self.origin.0) / self.scale,
            |y: f64| (y - self.origin.1) / self.scale,
        );
        BoundingBox {
            left: x(edges.left()),
            top: y(edges.top()),
            right: x(edges.right()),
            bottom: y(edges.bottom()),
        }
    }

    /// An element with everything in it; `None` if nothing of it can be seen.
    fn part(&mut self, element: &Element) -> Option<String> {
        let (style, tag) = (Style::of(element)?, element.local_name());
        let is_unseen =
            style.get("opacity") == "0" || style.get("display") == "none" && tag != "defs";
        if is_unseen || tag == "title" || element.matches(self.left_out).ok()? {
            return None;
        }
        let mut own = style.attributes(&[("opacity", "1")]);
        let is_shape = element
            .closest("svg")
            .ok()?
            .is_some_and(|svg| svg != *element);
        if !is_shape {
            if tag == "svg" {
                own += &attribute("transform", &self.place(element, &style)?);
            }
            let inside = self.inside(element);
            return (!inside.is_empty()).then(|| format!("<g{own}>{inside}</g>"));
        }
        let moved =
            Some(style.get("transform")).filter(|moved| moved != "none" && tag != "pattern");
        own.extend(
            moved
                .or_else(|| element.get_attribute("transform"))
                .map(|it| attribute("transform", &it)),
        );
        own.extend(
            GEOMETRY
                .split(' ')
                .filter_map(|name| Some(attribute(name, &element.get_attribute(name)?))),
        );
        match element.child_element_count() == 0 || tag == "text" {
            true => self.shape(element, &style, &own),
            false => Some(format!("<{tag}{own}>{}</{tag}>", self.inside(element))),
        }
    }

    fn inside(&mut self, element: &Element) -> String {
        let children =
            std::iter::successors(element.first_element_child(), Element::next_element_sibling);
        children.filter_map(|child| self.part(&child)).collect()
    }

    /// The transformation that puts the content of an `<svg>` where it is seen. Each message has one of its own.
    fn place(&self, svg: &Element, style: &Style) -> Option<String> {
        let area = self.area(svg);
        // A parser for floating-point numbers would add 10 kB to the program.
        let number = |text: &str| web_sys::js_sys::parse_float(text);
        let seen = svg
            .get_attribute("viewBox")
            .unwrap_or_else(|| format!("0 0 {}", style.get("width")));
        let mut seen = seen.split(' ').map(number);
        let (x, y, width) = (seen.next()?, seen.next()?, seen.next()?);
        let scale = (area.right - area.left) / width;
        let (left, top) = (
            format_coord(area.left - x * scale),
            format_coord(area.top - y * scale),
        );
        Some(format!("translate({left} {top}) scale({scale:.3})"))
    }

    fn shape(&mut self, element: &Element, style: &Style, own: &str) -> Option<String> {
        let (tag, fill, stroke) = (
            element.local_name(),
            style.paint("fill"),
            style.paint("stroke"),
        );
        if fill.is_none() && stroke.is_none() || style.get("visibility") != "visible" || tag == "g"
        {
            return None;
        }
        if element.closest("defs, pattern").ok()?.is_none() {
            self.uses(self.area(element));
        }
        let fill = attribute("fill", fill.as_deref().unwrap_or("none"));
        let stroke = stroke
            .map(|stroke| attribute("stroke", &stroke))
            .unwrap_or_default();
        let own = format!("{own}{}", style.attributes(&PAINT));
        if tag != "text" {
            return Some(format!("<{tag}{own}{fill}{stroke}/>"));
        }
        let (own, words) = (own + &style.attributes(&TYPE), text_markup(element));
        // The outline that keeps lines away from a text lies below it. Few programs know `paint-order`.
        let outline = (!stroke.is_empty())
            .then(|| format!(r#"<text{own} fill="none"{stroke}>{words}</text>"#));
        Some(format!(
            "{}<text{own}{fill}>{words}</text>",
            outline.unwrap_or_default()
        ))
    }

    fn uses(&mut self, area: BoundingBox) {
        if area.right > area.left || area.bottom > area.top {
            let used = self.used.unwrap_or(area);
            self.used = Some(BoundingBox {
                left: used.left.min(area.left),
                top: used.top.min(area.top),
                right: used.right.max(area.right),
                bottom: used.bottom.max(area.bottom),
            });
        }
    }
}

/// An address that shows an SVG file in an `<img>`.
pub fn picture_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", encode_uri_component(svg))
}

/// Downloads a picture. The end of its name says whether as PNG or as SVG.
pub fn save_picture(name: String, svg: String) {
    match name.ends_with(".png") {
        true => spawn_local(async move {
            // A browser that makes no PNG, to protect its user from being recognised, still saves the picture.
            if save_png(&name, &svg).await.is_err() {
                save_file(&name.replace(".png", ".svg"), &svg);
            }
        }),
        false => save_file(&name, &svg),
    }
}

async fn save_png(name: &str, svg: &str) -> Result<(), JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&picture_address(svg));
    JsFuture::from(image.decode()).await?;
    let size = (
        f64::from(image.natural_width()),
        f64::from(image.natural_height()),
    );
    let scale = (PNG_SIDE / size.0.max(size.1)).max(2.0);
    let (width, height) = ((size.0 * scale).round(), (size.1 * scale).round());
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let pen: CanvasRenderingContext2d = canvas
        .get_context("2d")?
        .ok_or(JsValue::NULL)?
        .unchecked_into();
    pen.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let blob = Promise::new(&mut |done, failed| {
        if canvas.to_blob(&done).is_err() {
            let _ = failed.call0(&JsValue::NULL);
        }
    });
    save_blob(name, &JsFuture::from(blob).await?.dyn_into()?)
}
